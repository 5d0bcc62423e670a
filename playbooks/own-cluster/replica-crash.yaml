# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: replica-crash
  title: Pod crash on your own cluster
  description: >-
    Kills one pod's main process in each workload of your namespaces, as the OOM killer does. Spares stores,
    pods that may hold data and single replicas. Needs access to the nodes.
spec:
  environments: [disposable, staging, production]
  namespaces: ${{ parameters.namespaces }}
  parameters:
    namespaces: { type: string, default: "", description: "The application's namespaces, such as shop,payments. Required." }
    workloads: { type: string, default: all, description: "Which workloads: all, web,api or all,-db. A store or a single replica needs its name: all,db." }
    paths: { type: string, default: "", description: "Pages to ask instead of the front page, such as web=/cart,api=/items." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5s, description: How long requests may fail. }
    abortAfter: { type: duration, default: 30s, description: An outage of a Service this long stops the run. }
  objectives:
    - id: requests-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      source: "Kubernetes takes a dead pod out of its Service within seconds"
  probes:
    customers:
      type: service
      workloads: ${{ parameters.workloads }}
      others: true
      spareFragile: true
      paths: ${{ parameters.paths }}
      image: ${{ parameters.probeImage }}
      every: 100ms
    # Only the application's requests count here.
    workloads: false
    api-read: false
    api-write: false
    api-connect: false
  sentinel: false
  guards:
    maxDuration: 1h
    stopWhen: [{ probe: customers, downFor: "${{ parameters.abortAfter }}" }]
  steadyState:
    - { workloads-available: {}, within: 2m }
  method:
    - name: Kill one pod of every workload
      drill: container-kill
      with: { workloads: "${{ parameters.workloads }}", includeWorkers: true, spareFragile: true }
  after: { recoveredFor: 2s, soak: 0s }
