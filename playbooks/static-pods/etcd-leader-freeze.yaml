# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-leader-frozen
  title: The etcd leader freezes
  description: >-
    A disk that hangs or a hypervisor that migrates: the process is there, its sockets are open, and nothing
    answers. No connection is reset, so only deadlines help. Challenges the assumption that every client of
    etcd has one.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=2" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    rto: { type: duration, default: 30s, description: The limit of writes-back and api-back. }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Field practice: another leader works within 30 s. etcd elects one in 1 to 2 s by default; the rest is clients that find it"
    - id: api-back
      rto: ${{ parameters.rto }}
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
    - name: Freeze the leader
      drill: etcd-member-pause
      with: { member: leader }
      hold: ${{ parameters.hold }}
      minHold: 10s
  after:
    recoveredFor: 4s
    recoverWithin: 3m
    expect:
      - { watch-fresh: {}, within: 30s }
      - { workloads-available: { asBefore: true }, within: 60s }
