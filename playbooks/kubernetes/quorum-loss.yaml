# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: api-quorum-loss
  title: etcd loses its quorum under the API servers
  description: >-
    What clients of the API see when etcd cannot decide: reads through quorum and writes fail, reads from the
    watch cache go on, watches fall silent without an error. Controllers that cannot renew their lease end
    themselves. Shows the three apart, and how fast each returns.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=1" } }
  parameters:
    hold: { type: duration, default: 8s, description: How long the majority stays down. }
    rto: { type: duration, default: 60s, description: The limit of writes-back and reads-back. }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [api-write]
      source: "Replace with your own"
    - id: reads-back
      rto: ${{ parameters.rto }}
      probes: [api-read]
      source: "Replace with your own"
    - id: watches-back
      rto: 90s
      probes: [watch]
      source: "Replace with your own: controllers live on watches"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: new-connections-back, rto: 2m, probes: [api-connect], optional: true }
    - { id: others-back, rto: 2m, probes: [cached-read], optional: true }
  probes:
    cached-read: { type: api-read, cached: true, through: servers, every: 200ms, deadline: 1s }
    etcd-write: false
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
    stopWhen: [{ probe: api-write, downFor: 2m }]
  method:
    - name: Take the majority down
      drill: etcd-quorum-loss
      with: { how: kill }
      hold: ${{ parameters.hold }}
  after:
    expect:
      - { lease-held: {}, within: 60s }
      - { watch-fresh: {}, within: 20s }
      - { workloads-available: { asBefore: true }, within: 60s }
