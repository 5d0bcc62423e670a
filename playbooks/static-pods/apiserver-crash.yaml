# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: apiserver-crashed
  title: An API server crashes and comes back by itself
  description: >-
    Killed for want of memory. The kubelet starts the container again; nobody has to. What counts is how
    long its clients are without it, and that its watch caches are fresh when it is back.
  owner: platform-sre
  cadence: weekly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { apiServers: ">=2" } }
  parameters:
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 30s, description: The limit of through-the-front. }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
  objectives:
    - id: through-the-front
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write]
      source: "Field practice: out of rotation after three failed checks some seconds apart, and a second for a client to give up on its connection"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Field practice: a crashed static pod is back within a minute"
    - id: customers-served
      failedRequests: 1%
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
    - { id: new-connections-back, rto: 2m, probes: [api-connect], optional: true }
    - { id: others-back, rto: 2m, probes: [each-server, workloads], optional: true }
  probes:
    each-server: { type: api-read, through: servers, every: 200ms, deadline: 1s }
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}" }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Kill its container
      drill: container-kill
      with: { namespace: kube-system, selector: component=kube-apiserver }
      hold: 5s
  after:
    recoveredFor: 4s
    expect:
      - { etcd-consistent: {}, within: 30s }
      - { watch-fresh: {}, within: 30s }
