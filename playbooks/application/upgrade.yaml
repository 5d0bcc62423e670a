# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: upgrade
  title: Upgrade
  description: >-
    Upgrades from the old release to the new one, hooks included, and counts the requests that fail meanwhile.
    Needs --upgrade-from.
spec:
  target: { type: kind, config: application }
  environments: [disposable]
  parameters:
    workloads: { type: string, default: all, find: application.workloads, description: "Which workloads: all, web,api or all,-db." }
    bystanders: { type: string, default: "", description: "Workloads that are not broken, but must keep within the same limit." }
    paths: { type: string, default: "", description: "Pages to ask instead of the front page, such as web=/cart,api=/items." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    failedRequests: { type: int, default: 0, description: How many requests to one Service may fail. }
    upgradeWithin: { type: duration, default: 5m, description: How long the hooks and rollouts of an upgrade or rollback may take. }
    rollback: { type: boolean, default: false, description: "Also roll the upgrade back, and upgrade again." }
    rpo: { type: string, default: "", find: application.rpo, description: "The time span of writes that a store may lose, such as 2s. Empty: none." }
    caches: { type: string, default: "", find: application.caches, description: "Stores that may lose everything, such as sessions,redis." }
    stores: { type: string, default: "", find: application.stores, description: "Settings for a store, such as db:user=app,secret=db-auth/password, or db:accept=table shop.drafts if that table may lose its rows." }
    helmTest: { type: boolean, default: false, find: application.helm-test, description: "Run the deployed charts' tests before the first drill and after each." }
    check: { type: string, default: "", find: application.check, description: "A shell command that must succeed before the first drill and after each." }
    checkWithin: { type: duration, default: 2m, find: application.check-within, description: "How long that command, or one chart's tests, may take." }
    runCronJobs: { type: boolean, default: false, find: application.cron-jobs, description: "Run each changed CronJob before and after the upgrade, even if the cluster is not sealed." }
    cronJobWithin: { type: duration, default: 2m, find: application.cron-job-within, description: How long one run of a CronJob may take. }
  objectives:
    - id: requests-served
      failedRequests: ${{ parameters.failedRequests }}
      probes: [customers]
      source: "A release is planned, so no request needs to fail"
  probes:
    customers:
      type: service
      workloads: ${{ parameters.workloads }}
      bystanders: ${{ parameters.bystanders }}
      others: true
      paths: ${{ parameters.paths }}
      image: ${{ parameters.probeImage }}
      preferNodes: node-role.kubernetes.io/control-plane
      every: 50ms
      maxDelay: 500ms
    # Only the application's requests count here.
    workloads: false
    api-read: false
    api-write: false
    api-connect: false
  sentinel: false
  canaries:
    tolerations: [{ key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }]
  steadyState:
    - { nodes-ready: { asBefore: true }, within: 2m }
    - { workloads-available: {}, within: 2m }
  baseline: 1s
  method:
    - name: Upgrade to the new release
      drill: release-change
      with: { to: new, timeout: "${{ parameters.upgradeWithin }}" }
  after: { recoveredFor: 1s, soak: 0s }
