# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-leader-stopped
  title: The etcd leader is stopped for maintenance
  description: >-
    Its manifest is taken away, and the kubelet asks it to end: a leader that is asked hands over first. The
    API server beside it has no other member and is out of service for as long. Challenges the assumption
    that planned work on one control plane node needs no announcement.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=2" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    rto: { type: duration, default: 15s, description: The limit of writes-back. }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "A leader that gets SIGTERM hands over before it goes; the rest is clients that find the new one"
    - id: api-back
      rto: 30s
      probes: [api-read, api-write, api-connect]
      source: "Stacked etcd: an API server goes with its member. Field practice: out of rotation after three failed checks some seconds apart, and a second for a client to give up on its connection"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 5m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  steadyState:
    - { etcd-healthy: {}, within: 30s }
    - { etcd-members: { healthy: all }, within: 30s }
    - { etcd-consistent: {}, within: 30s }
    - { api-ready: {}, within: 60s }
    - { workloads-available: { asBefore: true }, within: 60s }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 2m }] }
  method:
    - name: Take its manifest away
      drill: etcd-member-stop
      with: { member: leader }
      hold: ${{ parameters.hold }}
      minHold: 10s
  after:
    recoveredFor: 4s
    recoverWithin: 3m
    expect:
      - { watch-fresh: {}, within: 30s }
      - { workloads-available: { asBefore: true }, within: 60s }
