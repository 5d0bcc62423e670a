# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: network-partition
  title: The etcd leader's node is cut off from the other control planes
  description: >-
    A switch or a security group parts machines that are all well. The leader cannot know that it is the one
    outside: it has to step down by itself, the others have to elect, and its own API server has to be left
    by the load balancer. Challenges the assumption that a quorum of healthy machines is a healthy cluster.
  owner: platform-sre
  cadence: monthly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long they are parted. }
    rto: { type: duration, default: 30s, description: The limit of new-leader and api-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: new-leader
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Field practice: another leader works within 30 s. etcd elects one in 1 to 2 s by default; the rest is clients that find it"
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
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
    customers: false
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Cut the leader off
      drill: network-partition
      with: { isolate: etcd-leader, from: control-planes }
      hold: ${{ parameters.hold }}
      minHold: 15s
      maxDuration: ${{ parameters.undoAfter }}
    - name: The other side works
      check:
        - { api-ready: { servers: all-but-one }, within: 30s }
        - { lease-held: {}, within: 60s }
  after:
    recoveredFor: 4s
    recoverWithin: 3m
    expect:
      - { etcd-consistent: {}, within: 30s }
      - { watch-fresh: {}, within: 30s }
