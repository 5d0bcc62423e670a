# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: pod-eviction
  title: Pod evictions on your own cluster
  description: >-
    Evicts the pods in your namespaces one at a time, and counts the requests that fail meanwhile. Spares stores,
    pods that may hold data and single replicas. Needs only a kubeconfig.
spec:
  environments: [disposable, staging, production]
  namespaces: ${{ parameters.namespaces }}
  parameters:
    namespaces: { type: string, default: "", description: "The application's namespaces, such as shop,payments. Required." }
    workloads: { type: string, default: all, description: "Which workloads: all, web,api or all,-db. A store or a single replica needs its name: all,db." }
    paths: { type: string, default: "", description: "Pages to ask instead of the front page, such as web=/cart,api=/items." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    failedRequests: { type: int, default: 0, description: How many requests to one Service may fail. }
    replaceWithin: { type: duration, default: 3m, description: How long one pod may take to stop and be replaced. }
    evictWithin: { type: duration, default: 20m, description: How long all evictions may take. }
    abortAfter: { type: duration, default: 30s, description: An outage of a Service this long stops the run. }
  objectives:
    - id: requests-served
      failedRequests: ${{ parameters.failedRequests }}
      probes: [customers]
      source: "An eviction is planned, so no request needs to fail"
  probes:
    customers:
      type: service
      workloads: ${{ parameters.workloads }}
      others: true
      spareFragile: true
      paths: ${{ parameters.paths }}
      image: ${{ parameters.probeImage }}
      every: 100ms
      maxDelay: 500ms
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
    - name: Evict pods one at a time
      drill: pod-eviction
      with:
        workloads: ${{ parameters.workloads }}
        podTimeout: ${{ parameters.replaceWithin }}
        timeout: ${{ parameters.evictWithin }}
  after: { recoveredFor: 2s, soak: 0s }
