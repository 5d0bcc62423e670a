# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: worker-loss
  title: Node loss
  description: >-
    Cuts a worker off without warning. Its pods get their share of requests until Kubernetes gives the node
    up, and the other replicas must take over then. Finds workloads that have none on another node.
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
    how: { type: string, default: cut, description: "cut its network, or unplug it." }
    rto: { type: duration, default: 70s, find: rto.node-lost, description: "How long requests may fail. By default, 20 s more than the cluster waits for a silent node." }
    rpo: { type: string, default: "", find: application.rpo, description: "The time span of writes that a store may lose, such as 2s. Empty: none." }
    caches: { type: string, default: "", find: application.caches, description: "Stores that may lose everything, such as sessions,redis." }
    stores: { type: string, default: "", find: application.stores, description: "Settings for a store, such as db:user=app,secret=db-auth/password." }
    helmTest: { type: boolean, default: false, find: application.helm-test, description: "Run the deployed charts' tests before the first drill and after each." }
    check: { type: string, default: "", find: application.check, description: "A shell command that must succeed before the first drill and after each." }
    checkWithin: { type: duration, default: 2m, find: application.check-within, description: "How long that command, or one chart's tests, may take." }
  objectives:
    - id: requests-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      source: "Requests to a lost node fail until Kubernetes gives it up, and no longer"
  probes:
    customers:
      type: service
      workloads: ${{ parameters.workloads }}
      bystanders: ${{ parameters.bystanders }}
      others: true
      paths: ${{ parameters.paths }}
      image: ${{ parameters.probeImage }}
      preferNodes: node-role.kubernetes.io/control-plane
      every: 100ms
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
    - name: Lose a worker
      drill: node-offline
      with: { node: "${{ parameters.node }}", how: "${{ parameters.how }}" }
      minHold: 0s
  after: { recoveredFor: 2s, soak: 0s }
