# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-quorum-lost
  title: Most etcd members go down, and the API with them
  description: >-
    A rack, a hypervisor or a mistake takes the majority. etcd neither writes nor reads through quorum, and
    no API server serves; running workloads go on. Challenges the assumption that the cluster comes back by
    itself, quickly and whole, as soon as the members do.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=1" } }
  parameters:
    hold: { type: duration, default: 10s, description: How long the fault stays in. }
    rto: { type: duration, default: 2m, description: The limit of writes-back. }
    failedRequests: { type: string, default: 10%, description: "The limit of customers-served. An application that goes down with the API loses far more." }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Replace with your own: how long the control plane may be gone. It lasts as long as the majority is away"
    - id: api-back
      rto: 3m
      probes: [api-read, api-write, api-connect]
      source: "Stacked etcd: an API server goes with its member. Field practice: out of rotation after three failed checks some seconds apart, and a second for a client to give up on its connection"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 5m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - id: customers-served
      failedRequests: ${{ parameters.failedRequests }}
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  steadyState:
    - { etcd-healthy: {}, within: 30s }
    - { etcd-members: { healthy: all }, within: 30s }
    - { etcd-consistent: {}, within: 30s }
    - { api-ready: {}, within: 60s }
    - { workloads-available: { asBefore: true }, within: 60s }
  guards:
    allowQuorumLoss: true
    allowApiOutage: true
    stopWhen: [{ probe: etcd-write, downFor: 3m }]
  method:
    - name: Take the majority away
      drill: etcd-quorum-loss
      with: { how: kill }
      hold: ${{ parameters.hold }}
  after:
    recoveredFor: 4s
    recoverWithin: 3m
    expect:
      - { watch-fresh: {}, within: 30s }
      - { workloads-available: { asBefore: true }, within: 60s }
