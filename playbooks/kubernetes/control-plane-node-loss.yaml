# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: control-plane-node-lost
  title: A control plane node loses power
  description: >-
    One of three: its etcd member, its API server, its controller manager and its scheduler are gone in the
    same instant. Two of three are enough for a quorum, and nobody should notice for longer than it takes to
    leave the dead one. Challenges the assumption that the parts, drilled one by one, behave the same when
    they fail together.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long it stays off after it was seen to be lost. }
    rto: { type: duration, default: 30s, description: The limit of writes-back and api-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Field practice: another leader works within 30 s. etcd elects one in 1 to 2 s by default; the rest is clients that find it"
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write]
      source: "Field practice: out of rotation after three failed checks some seconds apart, and a second for a client to give up on its connection"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      source: "Field practice: a member that is back catches up within minutes"
    - { id: others-back, rto: 1m, probes: [api-connect], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
    customers: false
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  guards:
    maxUnavailableMembers: 1
    maxDuration: 20m
    stopWhen: [{ probe: api-read, downFor: 60s }]
  method:
    - name: Switch a control plane node off
      drill: node-offline
      with: { node: one-control-plane, how: unplug }
      hold: ${{ parameters.hold }}
      minHold: 10s
      maxDuration: ${{ parameters.undoAfter }}
    - name: The other two work
      check:
        - { etcd-members: { healthy: 2 }, within: 10s }
        - { api-ready: { servers: all-but-one }, within: 10s }
        - { pod-schedulable: {}, within: 60s }
  after: { recoveredFor: 4s }
