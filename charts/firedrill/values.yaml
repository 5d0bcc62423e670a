# docs/guides/fleet.md walks through these. Only image.repository, reports.url and playbooks.run have to be set.

image:
  # A published chart names its own image. In a clone, build one from the Dockerfile.
  repository: ""
  # Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
# For every pod of this chart: [{ name: registry }]
imagePullSecrets: []

schedule: "17 2 * * 1"
timeZone: UTC
suspend: false

reports:
  # s3://BUCKET/PREFIX, gs://BUCKET/PREFIX or az://CONTAINER/PREFIX
  url: ""
  # Empty: the cloud's own server.
  endpoint: ""
  region: ""
  # The storage account of az:// addresses.
  account: ""
  # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, GOOGLE_CREDENTIALS, or AZURE_STORAGE_KEY.
  # Empty: workload identity, see serviceAccount.
  secret: ""
  # Only for s3://, like kmsKey and lock: AES256, aws:kms or aws:kms:dsse. Empty: as the bucket is set up.
  encryption: ""
  kmsKey: ""
  # How long reports can't be deleted, such as 400d. The bucket needs object lock.
  lock: ""
  # governance, or strict: then not even the account's owner can.
  lockMode: governance
  # How long a pod waits for a bucket that is down. Its report is lost with it afterwards.
  sendWithin: 10m

clusters:
  # Where credentials are: type (kubeconfig, clusterApi or argocd), namespace, and a label selector.
  sources:
    - type: kubeconfig
  # For all clusters: environment, context, playbooks, set, etcdTools, sshSecret, and nodes, autoUndo, ssh, etcd, power and notify as in firedrill.config.yaml.
  # A fault made through the API, such as a drain or a DNS outage, needs autoUndo or sshSecret.
  defaults: {}
  # By name. Also ownCluster: true, and a backup to restore in each round: a bucket (etcd), velero://… or cnpg://…,
  # alone or as { from: velero://schedule/nightly, maxAge: 2d }.
  settings: {}
  # Names that are neither drilled nor missed.
  retired: []

playbooks:
  # Playbooks and suites: shipped ones by name, or files of one of the sources below.
  run: []
  # { hold: 20s } for each playbook with that parameter; { workloads/pod-loss: { namespace: shop } } for one.
  # Secrets are refused here and in the clusters' set: give them in env, with valueFrom.secretKeyRef.
  set: {}
  # configMap: drills
  # git: { url: "https://HOST/OWNER/drills.git", ref: main, path: weekly, secret: git-login }
  # oci: { reference: "registry.example.org/sre/drills:v3", secret: registry }

# [[canary], ["staging-*"]]. Clusters that no wave names come last.
waves: []
# A cluster that is left broken stops the fleet in any case.
continueAfterFailedWave: false
# How many clusters may be broken at once.
parallelism: 1
deadlines:
  clusterMinutes: 60
  roundMinutes: 720
# From SIGTERM to SIGKILL: time to undo a fault and send the report.
terminationGracePeriodSeconds: 600

# windows: [{ from: "2026-12-18T18:00:00Z", until: "2027-01-04T08:00:00Z", reason: year end }]
# calendar: the text of an iCalendar file (--set-file)
freeze: {}

# Production is refused without these.
#   allowedSigners: the text of an allowed signers file (--set-file)
#   operatorKeySecret: a Secret with the fleet's own SSH key, as ssh-privatekey
#   secret, or folder (beside the playbooks): holds CLUSTER.json and CLUSTER.approval.json
approvals: {}

# A private key from `firedrill keys init`.
signingKey:
  secret: ""
  key: run.key

overdueAfter:
  drill: 8d
  backup: 35d

alarms:
  # With a Pushgateway's URL, a CronJob pushes the metrics. Without, a Deployment serves them.
  pushgateway: ""
  pushSchedule: "*/15 * * * *"
  # The PrometheusRule and the PodMonitor. auto: where the Prometheus Operator is installed.
  operator: auto
  # What your Prometheus selects them by.
  labels: {}
  # How long a drill without a result waits for its second try before it alarms.
  for: 30m
  # How old the metrics may be.
  staleAfterMinutes: 120

# The reports as a Service, for your login proxy: see docs/guides/reports-in-a-bucket.md. It has no login of its own.
serve:
  enabled: false
  # The host names that the proxy sends, such as drills.example.org.
  hosts: []
  # The only pods that may connect. Empty namespace: the release's.
  loginProxy:
    namespace: ""
    podLabels: {}
  # Like reports.secret, with read-only credentials. Empty: the workload identity of the account below.
  secret: ""
  serviceAccount:
    annotations: {}
  # "::" on an IPv6 cluster.
  address: 0.0.0.0
  resources:
    requests: { cpu: 10m, memory: 128Mi }
    limits: { memory: 1Gi }
  # The top-level values of these names don't apply to this pod.
  env: []
  podLabels: {}
  podAnnotations: {}

proxy:
  https: ""
  noProxy: ""
# A private certificate authority, for the bucket, git, the registry and webhooks.
authority:
  configMap: ""
  key: ca.crt

serviceAccount:
  # On both accounts of the drills, such as eks.amazonaws.com/role-arn.
  annotations: {}

networkPolicy:
  enabled: false
  # Besides DNS: the management API, the clusters, the bucket, and where the playbooks come from.
  egress: []

# No CPU limit: a throttled runner misses samples, and its drills are inconclusive.
resources:
  requests: { cpu: 250m, memory: 384Mi }
  limits: { memory: 2Gi }
env: []
podLabels: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
