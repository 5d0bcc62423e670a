# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: apiserver-frozen
  title: One API server hangs
  description: >-
    A process that hangs is worse than one that is dead: the kernel still accepts connections for it, and
    nothing answers. Only a health check with a time-out takes it out, and only clients with deadlines leave
    it. After some 80 s the kubelet would end it for its failed liveness probe; this is before that.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { apiServers: ">=2" } }
  parameters:
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    hold: { type: hold, default: auto, description: How long it hangs. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 30s, description: The limit of through-the-front. }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
  objectives:
    - id: through-the-front
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write, api-connect]
      source: "Field practice: out of rotation after three failed checks some seconds apart, and a second for a client to give up on its connection"
    - id: redundancy-back
      rto: 5m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - id: customers-served
      failedRequests: 1%
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
    - { id: others-back, rto: 30s, probes: [each-server, workloads], optional: true }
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
    - name: Freeze an API server
      drill: apiserver-pause
      with: { server: one }
      hold: ${{ parameters.hold }}
      minHold: 15s
  after:
    recoveredFor: 4s
    recoverWithin: 3m
    expect:
      - { etcd-consistent: {}, within: 30s }
      - { watch-fresh: {}, within: 30s }
