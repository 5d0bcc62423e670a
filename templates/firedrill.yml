# A GitLab job that drills a kind cluster; examples/gitlab-ci.yml includes it. The project needs Firedrill's tarball among its devDependencies.
# The runner needs the Docker executor with `privileged = true` and the volume /certs/client, and on its host
#   sysctl fs.inotify.max_user_instances=1024 fs.inotify.max_user_watches=1048576
spec:
  inputs:
    name: { default: firedrill, description: The job's name. }
    stage: { default: test }
    playbooks: { description: "Playbooks, suites or folders, separated by spaces." }
    config: { default: "", description: "single, ha, ha-upgrade, ci-small, application, or a kind configuration file. Empty: ha, or with deploy the playbook's own." }
    build: { default: "", description: "A command that builds the images of load-image, such as docker build -t shop:dev ." }
    load-image: { default: "", description: "Images of the job's Docker, or .tar files, separated by spaces." }
    deploy: { default: "", description: "Manifests, Kustomize folders or Helm charts to deploy in order, separated by spaces." }
    values: { default: "", description: "Values files for the last of them, separated by spaces." }
    upgrade-from: { default: "", description: "The old release of the last entries of deploy, separated by spaces. The upgrade from it is drilled first." }
    from-values: { default: "", description: "Values files for the last old chart instead of the new one's values, separated by spaces." }
    allow-host: { default: "", description: "Hosts outside the cluster that deployed pods may reach, each as HOST:PORT, separated by spaces." }
    unsealed: { type: boolean, default: false, description: Let deployed pods reach whatever the runner can. }
    cluster-logs: { type: boolean, default: false, description: Keep the cluster's logs after a failure. Secrets in them are not masked. }
    options: { default: "", description: "More options of firedrill run, such as --namespace shop --compare main-reports. A playbook with your own commands needs --target kind here, unless it names kind itself." }
    node-image: { default: "", description: "Empty: the configuration file's own, or else kindest/node:v1.34.0." }
    kind-version: { default: v0.33.0 }
    kubectl-version: { default: v1.34.0 }
    helm-version: { default: v4.2.0 }
---
"$[[ inputs.name ]]":
  stage: $[[ inputs.stage ]]
  timeout: 3h
  image: docker:28-cli
  services:
    - name: docker:28-dind
      alias: docker
  cache:
    - key: { files: [package-lock.json] }
      paths: [.npm]
    # The file's name holds the image's, so another version is a miss.
    - key: firedrill-$CI_JOB_NAME_SLUG
      paths: [.kind]
      when: always
  variables:
    DOCKER_HOST: tcp://docker:2376
    DOCKER_TLS_CERTDIR: /certs
    DOCKER_TLS_VERIFY: "1"
    DOCKER_CERT_PATH: /certs/client
    PLAYBOOKS: $[[ inputs.playbooks ]]
    CONFIG: $[[ inputs.config ]]
    # A project's own variable of the same name would take precedence.
    DRILL_BUILD: $[[ inputs.build ]]
    DRILL_LOAD_IMAGE: $[[ inputs.load-image ]]
    DRILL_DEPLOY: $[[ inputs.deploy ]]
    DRILL_VALUES: $[[ inputs.values ]]
    DRILL_UPGRADE_FROM: $[[ inputs.upgrade-from ]]
    DRILL_FROM_VALUES: $[[ inputs.from-values ]]
    DRILL_ALLOW_HOST: $[[ inputs.allow-host ]]
    DRILL_OPTIONS: $[[ inputs.options ]]
    KIND_VERSION: $[[ inputs.kind-version ]]
    DRILL_KUBECTL_VERSION: $[[ inputs.kubectl-version ]]
    DRILL_HELM_VERSION: $[[ inputs.helm-version ]]
    FIREDRILL_KIND_IMAGE: $[[ inputs.node-image ]]
    FIREDRILL_KIND_DEFAULT_IMAGE: kindest/node:v1.34.0
    REPORTS: reports/$CI_JOB_NAME_SLUG
    # The job's image has no Node. In the network of the docker daemon, Firedrill also needs no relay to reach the nodes.
    INSIDE: >-
      docker run --rm --init --network host
      --volume /var/run/docker.sock:/var/run/docker.sock
      --volume $CI_PROJECT_DIR:$CI_PROJECT_DIR --workdir $CI_PROJECT_DIR
      --env CI=true --env FIREDRILL_KIND_IMAGE --env FIREDRILL_KIND_DEFAULT_IMAGE --env FIREDRILL_SIGNING_KEY --env FIREDRILL_HOME=$CI_PROJECT_DIR/.firedrill
      --env CI_COMMIT_SHA --env CI_COMMIT_BRANCH --env CI_DEFAULT_BRANCH --env CI_MERGE_REQUEST_TARGET_BRANCH_NAME
      --env CI_MERGE_REQUEST_SOURCE_BRANCH_NAME --env CI_EXTERNAL_PULL_REQUEST_SOURCE_BRANCH_NAME
      --env AWS_ACCESS_KEY_ID --env AWS_SECRET_ACCESS_KEY --env AWS_SESSION_TOKEN --env AWS_REGION --env AWS_ENDPOINT_URL_S3
      --env AZURE_STORAGE_CONNECTION_STRING
      --env GITHUB_STEP_SUMMARY=summary.md --env GITHUB_OUTPUT=.firedrill-outputs
      firedrill-ci
  before_script:
    - for _ in $(seq 120); do docker info >/dev/null 2>&1 && break; sleep 1; done
    - |
      docker build --build-arg KIND_VERSION --build-arg DRILL_KUBECTL_VERSION --build-arg DRILL_HELM_VERSION --tag firedrill-ci - <<'DOCKERFILE'
      FROM docker:28-cli AS docker
      FROM node:26-bookworm
      COPY --from=docker /usr/local/bin/docker /usr/local/bin/docker
      ARG KIND_VERSION DRILL_KUBECTL_VERSION DRILL_HELM_VERSION
      WORKDIR /tmp
      RUN file=kind-linux-$(dpkg --print-architecture) \
       && curl -fsSLO "https://github.com/kubernetes-sigs/kind/releases/download/$KIND_VERSION/$file" \
       && curl -fsSL "https://github.com/kubernetes-sigs/kind/releases/download/$KIND_VERSION/$file.sha256sum" | sha256sum --check \
       && install "$file" /usr/local/bin/kind
      RUN url=https://dl.k8s.io/release/$DRILL_KUBECTL_VERSION/bin/linux/$(dpkg --print-architecture)/kubectl \
       && curl -fsSLO "$url" \
       && echo "$(curl -fsSL "$url.sha256")  kubectl" | sha256sum --check \
       && install kubectl /usr/local/bin/kubectl
      RUN file=helm-$DRILL_HELM_VERSION-linux-$(dpkg --print-architecture).tar.gz \
       && curl -fsSLO "https://get.helm.sh/$file" \
       && curl -fsSL "https://get.helm.sh/$file.sha256sum" | sha256sum --check \
       && tar -xzf "$file" -C /usr/local/bin --strip-components=1 --wildcards '*/helm'
      DOCKERFILE
    - |
      image=${FIREDRILL_KIND_IMAGE:-$FIREDRILL_KIND_DEFAULT_IMAGE}
      saved=.kind/$(printf %s "$image" | sha256sum | cut -c1-16).tar
      if [ -f "$saved" ]; then docker load --input "$saved"; else
        rm -rf .kind && mkdir .kind && docker pull "$image" && docker save --output "$saved" "$image"
      fi
    - $INSIDE npm ci --cache .npm
  script:
    - sh -c "$DRILL_BUILD"
    - |
      set -f --
      if [ -z "$DRILL_DEPLOY" ]; then CONFIG=${CONFIG:-ha}; fi
      if [ -n "$CONFIG" ]; then set -- --config "$CONFIG"; fi
      for each in $DRILL_LOAD_IMAGE; do set -- "$@" --load-image "$each"; done
      for each in $DRILL_DEPLOY; do set -- "$@" --deploy "$each"; done
      for each in $DRILL_VALUES; do set -- "$@" --values "$each"; done
      for each in $DRILL_UPGRADE_FROM; do set -- "$@" --upgrade-from "$each"; done
      for each in $DRILL_FROM_VALUES; do set -- "$@" --from-values "$each"; done
      for each in $DRILL_ALLOW_HOST; do set -- "$@" --allow-host "$each"; done
      if [ "$[[ inputs.unsealed ]]" = true ]; then set -- "$@" --unsealed; fi
      case " $DRILL_OPTIONS" in
        *" --target"* | *" -t"*) is_default=false ;;
        *) is_default=true; set -- "$@" --target kind ;;
      esac
      set +f
    # The cluster stays for its logs, and goes with the job's docker daemon.
    - $INSIDE env FIREDRILL_TARGET_IS_DEFAULT=$is_default npx --no firedrill run $PLAYBOOKS --retry --keep --reports "$REPORTS" "$@" $DRILL_OPTIONS
  after_script:
    # A cancelled job's drill goes on in the docker daemon, or was killed. From GitLab 17 on, this runs then too, for up to 5 minutes.
    - |
      if [ "$CI_JOB_STATUS" != success ] && [ -d .firedrill ]; then
        $INSIDE timeout 150 npx --no firedrill stop --all --wait || true
        $INSIDE npx --no firedrill recover || true
      fi
    - |
      echo "FIREDRILL_REPORT_FOLDER=$REPORTS" >firedrill.env
      sed 's/^outcome=/FIREDRILL_OUTCOME=/; s/^worst-limit=/FIREDRILL_WORST_LIMIT=/; s/^comparison=/FIREDRILL_COMPARISON=/' .firedrill-outputs >>firedrill.env || true
      if [ "$CI_JOB_STATUS" != success ] && [ "$[[ inputs.cluster-logs ]]" = true ]; then
        for cluster in $($INSIDE kind get clusters); do $INSIDE kind export logs "cluster-logs/$cluster" --name "$cluster"; done
      fi
  artifacts:
    when: always
    expire_in: 90 days
    paths: [reports/, summary.md, cluster-logs/]
    reports:
      junit: reports/*/*/junit.xml
      dotenv: firedrill.env
