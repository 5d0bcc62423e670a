# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://www.datadoghq.com/blog/engineering/2023-03-08-deep-dive-into-platform-level-impact/
# And: https://www.heroku.com/blog/summary-of-june-10-outage/
# What differs: There all nodes were hit and rules went. Here one node is, and with how=routes its routes go. On your own nodes: --set how=restart
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: datadog-2023
  title: A system update takes the routes of a node's pods
  description: >-
    After Datadog's outage of 8 March 2023: an update restarted systemd-networkd, which deleted the routing rules of
    the network plugin, on tens of thousands of nodes within an hour. Heroku met the like in June 2025. Here it is one
    node. Challenges the assumption that an update of the operating system leaves pods alone.
  owner: platform-sre
  cadence: half-yearly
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
    - name: Take the routes as an update does
      drill: network-service-restart
      with: { node: one, how: "${{ parameters.how }}", within: "${{ parameters.within }}" }
      maxDuration: ${{ parameters.undoAfter }}
  after:
    recoveredFor: 4s
    recoverWithin: 5m
    expect:
      - { nodes-ready: { asBefore: true }, within: 2m }
      - { workloads-available: { asBefore: true }, within: 2m }
