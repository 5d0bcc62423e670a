# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: network-service-restart
  title: A node's network service restarts
  description: >-
    Package updates and careless hands restart it. The service takes the network for its own and may delete what
    others have added. Challenges the assumption that the network plugin notices, since the node stays ready.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { nodes: ">=3" } }
  parameters:
    how: { type: string, default: routes, description: "restart: the node's network service; routes: only what it would delete, for nodes without one, such as kind's." }
    within: { type: duration, default: 2m, description: How long the node's pods may be out of reach. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "A worker is no part of the control plane; 5 % for nodes that share one machine"
    - { id: others-back, rto: 2m, probes: [api-write, api-connect], optional: true }
  probes:
    customers: false
  steadyState:
    - { api-ready: {}, within: 30s }
    - { nodes-ready: { asBefore: true }, within: 60s }
    - { workloads-available: { asBefore: true }, within: 60s }
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Restart the network service
      drill: network-service-restart
      with: { node: one, how: "${{ parameters.how }}", within: "${{ parameters.within }}" }
      maxDuration: ${{ parameters.undoAfter }}
  after:
    recoveredFor: 4s
    recoverWithin: 5m
    expect:
      - { nodes-ready: { asBefore: true }, within: 2m }
      - { workloads-available: { asBefore: true }, within: 2m }
