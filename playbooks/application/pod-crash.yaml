# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: pod-crash
  title: Pod crash
  description: >-
    Kills one pod's main process in every workload, as the OOM killer does. Some requests fail until the
    kubelet notices. Finds workloads that have no other replica to take over.
spec:
  target: { type: kind, config: application }
  environments: [disposable]
  parameters:
    workloads: { type: string, default: all, find: application.workloads, description: "Which workloads: all, web,api or all,-db." }
    bystanders: { type: string, default: "", description: "Workloads that are not broken, but must keep within the same limit." }
    paths: { type: string, default: "", description: "Pages to ask instead of the front page, such as web=/cart,api=/items." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5s, description: How long requests may fail. }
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
      source: "Kubernetes takes a dead pod out of its Service within seconds"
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
    - name: Kill one pod of every workload
      drill: container-kill
      with: { workloads: "${{ parameters.workloads }}", includeWorkers: true }
  after: { recoveredFor: 2s, soak: 0s }
