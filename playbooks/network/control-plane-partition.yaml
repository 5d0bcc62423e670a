# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: control-planes-apart
  title: Two control planes cannot reach each other
  description: >-
    A broken line card, one wrong rule: both machines are well, a third reaches both, and checks from outside see
    nothing. One of the two has lost the etcd leader, and its API server goes with it. Challenges the assumption
    that a node which answers you also answers the others.
  owner: platform-sre
  cadence: monthly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the two are apart. }
    rto: { type: duration, default: 30s, description: The limit of api-back. }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write, api-connect]
      source: "Field practice: out of rotation after three failed checks some seconds apart, and a second for a client to give up on its connection"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 5m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 30s, probes: [etcd-write], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
    customers: false
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Part two control planes
      drill: network-partition
      with: { isolate: etcd-leader, from: one-control-plane }
      hold: ${{ parameters.hold }}
      minHold: 30s
    - name: The others work
      check:
        - { api-ready: { servers: all-but-one }, within: 30s }
        - { lease-held: {}, within: 60s }
  after:
    recoveredFor: 4s
    recoverWithin: 3m
    expect:
      - { etcd-consistent: {}, within: 30s }
      - { watch-fresh: {}, within: 30s }
