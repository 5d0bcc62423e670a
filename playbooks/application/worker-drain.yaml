# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: worker-drain
  title: Node drain
  description: >-
    Drains a worker, as each upgrade of the cluster does, and counts the requests that fail meanwhile. Finds
    a budget that blocks the drain, and workloads that lose all their pods to it.
spec:
  target: { type: kind, config: application }
  environments: [disposable]
  requires: { kubernetes: { nodes: ">=3" } }
  parameters:
    workloads: { type: string, default: all, find: application.workloads, description: "Which workloads: all, web,api or all,-db." }
    bystanders: { type: string, default: "", find: application.bystanders, description: "Workloads that are asked too, but need not be hit. By default, those of the other runs." }
    paths: { type: string, default: "", description: "Pages to ask instead of the front page, such as web=/cart,api=/items." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    node: { type: string, default: one, find: application.node, description: "A worker's name. By default, as many runs as it takes to reach every workload." }
    failedRequests: { type: int, default: 0, description: How many requests to one Service may fail. }
    drainWithin: { type: duration, default: 90s, description: How long the drain may take. }
    rpo: { type: string, default: "", find: application.rpo, description: "The time span of writes that a store may lose, such as 2s. Empty: none." }
    caches: { type: string, default: "", find: application.caches, description: "Stores that may lose everything, such as sessions,redis." }
    stores: { type: string, default: "", find: application.stores, description: "Settings for a store, such as db:user=app,secret=db-auth/password." }
    helmTest: { type: boolean, default: false, find: application.helm-test, description: "Run the deployed charts' tests before the first drill and after each." }
    check: { type: string, default: "", find: application.check, description: "A shell command that must succeed before the first drill and after each." }
    checkWithin: { type: duration, default: 2m, find: application.check-within, description: "How long that command, or one chart's tests, may take." }
  objectives:
    - id: requests-served
      failedRequests: ${{ parameters.failedRequests }}
      probes: [customers]
      source: "A drain is planned, so no request needs to fail"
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
    - name: Drain a worker
      drill: node-drain
      with:
        node: ${{ parameters.node }}
        workloads: ${{ parameters.workloads }}
        bystanders: ${{ parameters.bystanders }}
        deleteEmptyDirData: true
        force: true
        timeout: ${{ parameters.drainWithin }}
      minHold: 2s
  after: { recoveredFor: 1s, soak: 0s }
