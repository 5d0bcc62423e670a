name: Firedrill
description: Run disaster-recovery drills on your application in a kind cluster, on local etcd, or on a cluster of your own
branding: { icon: life-buoy, color: red }

inputs:
  playbooks:
    description: Playbooks, suites or folders, separated by spaces or lines. Shipped ones go by name, such as suites/weekly.
    required: true
  target:
    description: "kind, local, or cluster:NAME. Empty: kind, but a playbook with your own commands must then name kind itself."
    default: ""
  config:
    description: "For kind: single, ha, ha-upgrade, ci-small, application, or a kind configuration file. Empty: ha, or with deploy the playbook's own."
    default: ""
  deploy:
    description: "For kind: manifests, Kustomize folders or Helm charts to deploy, one a line, in order."
    default: ""
  values:
    description: Values files for the last of them, one a line.
    default: ""
  helm-set:
    description: Values for that chart, one NAME=VALUE a line.
    default: ""
  namespace:
    description: Its namespace.
    default: ""
  upgrade-from:
    description: The old release of the last entries of deploy, one a line. It is installed first, and the upgrade is drilled.
    default: ""
  from-values:
    description: Values files for the last old chart, one a line, instead of values and helm-set.
    default: ""
  from-helm-set:
    description: Values for that old chart, one NAME=VALUE a line, instead of helm-set.
    default: ""
  load-image:
    description: "For kind: images that the job has built, or .tar files, one a line."
    default: ""
  allow-host:
    description: Hosts outside the cluster that deployed pods may reach, one HOST:PORT a line.
    default: ""
  unsealed:
    description: With true, deployed pods can reach whatever the runner can.
    default: "false"
  node-image:
    description: "For kind: the node image, and with it the version of Kubernetes. Empty: the configuration file's own, or else kindest/node:v1.34.0."
    default: ""
  kind-version:
    description: The release of kind to install. It replaces the runner's own for the rest of the job.
    default: v0.33.0
  set:
    description: Parameters, one NAME=VALUE a line.
    default: ""
  reports:
    description: A folder, s3://BUCKET/PREFIX, gs://BUCKET/PREFIX or az://CONTAINER/PREFIX.
    default: reports
  repeat:
    description: How often each playbook runs. By default once, or five times with compare.
    default: ""
  compare:
    description: A folder or bucket with the main branch's reports. The step fails if these runs are worse, or too few.
    default: ""
  min-change:
    description: The smallest change that matters, such as 30% or 30%,500ms.
    default: ""
  signing-key:
    description: A private key from `firedrill keys init`.
    default: ""
  artifact:
    description: Name of the artifact with the reports; each job of a matrix needs its own. Empty for none.
    default: firedrill-${{ github.job }}
  cluster-logs:
    description: "For kind: with true, a failed job also uploads the cluster's logs. Secrets in them are not masked."
    default: "false"

outputs:
  outcome:
    description: passed, failed, inconclusive, refused, aborted, error or left-broken.
    value: ${{ steps.recover.outputs.outcome || steps.drill.outputs.outcome }}
  worst-limit:
    description: A limit that was missed, else the one that came closest.
    value: ${{ steps.drill.outputs.worst-limit }}
  comparison:
    description: "With compare: worse, better, no-change, too-few-runs or not-compared."
    value: ${{ steps.drill.outputs.comparison }}
  reports:
    description: Where the reports are.
    value: ${{ inputs.reports }}

runs:
  using: composite
  steps:
    # Each cache is keyed by what goes into it, and by nothing else.
    - id: keys
      shell: bash
      env:
        NODE_IMAGE: ${{ inputs.node-image || 'kindest/node:v1.34.0' }}
      run: |
        cd "$GITHUB_ACTION_PATH"
        source=$(find package-lock.json scripts/prepare.js scripts/bundled.js src -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum | cut -c1-16)
        echo "source=$source" >>"$GITHUB_OUTPUT"
        echo "jobs-node=$(command -v node)" >>"$GITHUB_OUTPUT"
        echo "image=$(printf %s "$NODE_IMAGE" | sha256sum | cut -c1-16)" >>"$GITHUB_OUTPUT"
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        # It would otherwise cache the job's own packages, and fail if they have no lock file.
        package-manager-cache: false
    - uses: actions/cache@v6
      with:
        path: ${{ runner.temp }}/firedrill/dist
        key: firedrill-dist-${{ steps.keys.outputs.source }}
    - if: (inputs.target || 'kind') == 'kind'
      uses: actions/cache@v6
      with:
        path: ${{ runner.temp }}/firedrill-kind
        key: firedrill-kind-${{ runner.arch }}-${{ inputs.kind-version }}-${{ steps.keys.outputs.image }}
    - if: inputs.target == 'local'
      uses: actions/cache@v6
      with:
        path: ~/.cache/firedrill
        key: firedrill-programs-${{ runner.arch }}-${{ steps.keys.outputs.source }}

    - id: install
      shell: bash
      run: |
        mkdir -p "$RUNNER_TEMP/firedrill"
        cd "$RUNNER_TEMP/firedrill"
        cp -r "$GITHUB_ACTION_PATH"/{bin,kind-configs,playbooks,schema,package.json} .
        if [ ! -d dist ]; then
          cp -r "$GITHUB_ACTION_PATH"/{scripts,src,package-lock.json,tsconfig.json} .
          npm ci --ignore-scripts --include=dev --no-audit --no-fund
          node scripts/prepare.js
        fi

    # Ubuntu's AppArmor forbids the user namespaces that isolate a backup. Only a hosted runner is ours to change.
    - name: Allow sandboxes
      if: runner.environment == 'github-hosted' && runner.os == 'Linux'
      shell: bash
      run: sudo -n sysctl --ignore kernel.apparmor_restrict_unprivileged_userns=0 || true

    - name: Install kind and the node image
      if: (inputs.target || 'kind') == 'kind'
      shell: bash
      env:
        KIND_VERSION: ${{ inputs.kind-version }}
        NODE_IMAGE: ${{ inputs.node-image || 'kindest/node:v1.34.0' }}
      run: |
        mkdir -p "$RUNNER_TEMP/firedrill-kind"
        cd "$RUNNER_TEMP/firedrill-kind"
        if [ ! -x kind ] && [ "$(kind version -q 2>/dev/null)" != "${KIND_VERSION#v}" ]; then
          file=kind-linux-$(dpkg --print-architecture)
          curl -fsSLO "https://github.com/kubernetes-sigs/kind/releases/download/$KIND_VERSION/$file"
          curl -fsSL "https://github.com/kubernetes-sigs/kind/releases/download/$KIND_VERSION/$file.sha256sum" | sha256sum --check
          install "$file" kind
        fi
        pwd >>"$GITHUB_PATH"
        if ! docker image inspect "$NODE_IMAGE" >/dev/null 2>&1; then
          if [ -f node.tar ]; then docker load --input node.tar; else docker pull "$NODE_IMAGE" && docker save --output node.tar "$NODE_IMAGE"; fi
        fi
        # Five nodes need more than the kernel's defaults.
        sudo -n sysctl fs.inotify.max_user_instances=1024 fs.inotify.max_user_watches=1048576 || true

    - id: drill
      shell: bash
      env:
        PLAYBOOKS: ${{ inputs.playbooks }}
        TARGET: ${{ inputs.target || 'kind' }}
        FIREDRILL_TARGET_IS_DEFAULT: ${{ !inputs.target }}
        CONFIG: ${{ inputs.config }}
        SET: ${{ inputs.set }}
        DEPLOY: ${{ inputs.deploy }}
        VALUES: ${{ inputs.values }}
        HELM_SET: ${{ inputs.helm-set }}
        NAMESPACE: ${{ inputs.namespace }}
        UPGRADE_FROM: ${{ inputs.upgrade-from }}
        FROM_VALUES: ${{ inputs.from-values }}
        FROM_HELM_SET: ${{ inputs.from-helm-set }}
        LOAD_IMAGE: ${{ inputs.load-image }}
        ALLOW_HOST: ${{ inputs.allow-host }}
        UNSEALED: ${{ inputs.unsealed }}
        REPEAT: ${{ inputs.repeat }}
        COMPARE: ${{ inputs.compare }}
        MIN_CHANGE: ${{ inputs.min-change }}
        REPORTS: ${{ inputs.reports }}
        FIREDRILL_KIND_IMAGE: ${{ inputs.node-image }}
        FIREDRILL_KIND_DEFAULT_IMAGE: kindest/node:v1.34.0
        FIREDRILL_SIGNING_KEY: ${{ inputs.signing-key }}
      run: |
        options=(--retry --target "$TARGET" --reports "$REPORTS")
        add() { while read -r line; do if [ -n "$line" ]; then options+=("$1=$line"); fi; done <<<"$2"; }
        if [ "$TARGET" = kind ]; then
          # The cluster stays for its logs. The last step deletes all that this home has created.
          export FIREDRILL_HOME=$RUNNER_TEMP/firedrill-home
          options+=(--keep)
          if [ -n "$DEPLOY" ]; then add --config "$CONFIG"; else add --config "${CONFIG:-ha}"; fi
        fi
        add --set "$SET"
        add --deploy "$DEPLOY"
        add --values "$VALUES"
        add --helm-set "$HELM_SET"
        add --namespace "$NAMESPACE"
        add --upgrade-from "$UPGRADE_FROM"
        add --from-values "$FROM_VALUES"
        add --from-helm-set "$FROM_HELM_SET"
        add --load-image "$LOAD_IMAGE"
        add --allow-host "$ALLOW_HOST"
        if [ "$UNSEALED" = true ]; then options+=(--unsealed); fi
        add --repeat "$REPEAT"
        add --compare "$COMPARE"
        add --min-change "$MIN_CHANGE"
        read -r -d '' -a playbooks <<<"$PLAYBOOKS" || true
        # Stands unless a run gets far enough to say more.
        echo "outcome=error" >>"$GITHUB_OUTPUT"
        exec node "$RUNNER_TEMP/firedrill/bin/firedrill.js" run "${options[@]}" -- "${playbooks[@]}"

    # A cancelled step is killed after 10 s, which an undo can outlast. Steps that follow it get 5 minutes.
    - id: recover
      if: always() && (steps.drill.outcome == 'cancelled' || steps.drill.outcome == 'failure')
      shell: bash
      env:
        TARGET: ${{ inputs.target || 'kind' }}
        FIREDRILL_SIGNING_KEY: ${{ inputs.signing-key }}
      run: |
        options=()
        if [ "$TARGET" = kind ]; then export FIREDRILL_HOME=$RUNNER_TEMP/firedrill-home; fi
        if [[ $TARGET = *:* ]]; then options=(--target "$TARGET"); fi
        code=0
        node "$RUNNER_TEMP/firedrill/bin/firedrill.js" recover "${options[@]}" || code=$?
        if [ "$code" = 4 ]; then echo "outcome=left-broken" >>"$GITHUB_OUTPUT"; fi
        exit "$code"

    - if: (failure() || cancelled()) && (inputs.target || 'kind') == 'kind' && inputs.cluster-logs == 'true'
      shell: bash
      run: |
        for folder in "$RUNNER_TEMP"/firedrill-home/kind/*/; do
          cluster=$(basename "$folder")
          if [ -d "$folder" ]; then kind export logs "$RUNNER_TEMP/firedrill-logs/$cluster" --name "$cluster" || true; fi
        done
    # A runner that outlives its job would keep the cluster.
    - id: down
      if: always() && (inputs.target || 'kind') == 'kind' && steps.drill.outcome != 'skipped'
      shell: bash
      run: FIREDRILL_HOME=$RUNNER_TEMP/firedrill-home node "$RUNNER_TEMP/firedrill/bin/firedrill.js" down --all --force
    - if: (failure() || cancelled()) && (inputs.target || 'kind') == 'kind' && inputs.cluster-logs == 'true' && inputs.artifact != ''
      uses: actions/upload-artifact@v7
      with:
        name: logs-${{ inputs.artifact }}
        path: ${{ runner.temp }}/firedrill-logs
        if-no-files-found: ignore
    - if: always() && inputs.artifact != '' && (!contains(inputs.reports, '://') || steps.drill.outputs.unsent != '')
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: ${{ steps.drill.outputs.unsent || inputs.reports }}

    # Only its own programs are linked, because its folder may hold others that the job has replaced.
    - name: Give the job its own Node back
      if: always() && steps.keys.outputs.jobs-node != ''
      shell: bash
      env:
        JOBS_NODE: ${{ steps.keys.outputs.jobs-node }}
      run: |
        mkdir -p "$RUNNER_TEMP/firedrill-jobs-node"
        [ "$JOBS_NODE" = "$RUNNER_TEMP/firedrill-jobs-node/node" ] || ln -sf "${JOBS_NODE%/*}"/{node,npm,npx} "$RUNNER_TEMP/firedrill-jobs-node"
        echo "$RUNNER_TEMP/firedrill-jobs-node" >>"$GITHUB_PATH"
