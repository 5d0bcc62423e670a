# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: cold-start
  title: The power fails everywhere, and everything starts from cold
  description: >-
    Every machine goes off in the same instant, and all are switched on again. The report tells in which order
    etcd, the API servers, nodes and workloads come back, and what keeps the rest. Challenges the assumption that
    nothing in the cluster needs something that is still down itself.
  owner: platform-sre
  cadence: yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-10]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=2", nodes: ">=3" } }
  parameters:
    within: { type: duration, default: 10m, description: How long everything may take to come back. }
    rto: { type: duration, default: 5m, description: The limit of api-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, api-connect]
      source: "Replace with your own: how long your services live without a control plane, machines switched on included"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      source: "Replace with your own: how long a site may take to be whole again after a power cut"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 5m, probes: [etcd-write, api-write], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 200ms }
  guards: { allowQuorumLoss: true, allowApiOutage: true, maxDuration: 40m }
  method:
    - name: Switch everything off, then on
      drill: cold-start
      with: { within: "${{ parameters.within }}", how: unplug }
      maxDuration: ${{ parameters.undoAfter }}
  after:
    recoveredFor: 5s
    recoverWithin: 10m
    soak: 5s
    expect:
      - { etcd-healthy: {}, within: 60s }
      - { workloads-available: { asBefore: true }, within: 3m }
