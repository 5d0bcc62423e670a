# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://github.com/rancher/rke2/issues/3913
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-lost-with-volumes
  title: A node is lost with its volumes
  description: >-
    A machine loses power. Its StatefulSet's pod stays in Terminating, and its volume attached, until the machine is
    back or somebody tells Kubernetes that it is off. Challenges the assumption that a volume which any node can attach
    moves by itself. Needs such a storage class; those that come with kind keep volumes on their node.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.2, iso27001:A.5.30, nist-800-53:CP-10]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { nodes: ">=3" } }
  parameters:
    storageClass: { type: string, default: standard, description: "Whose volumes are tried: one that several nodes can attach." }
    fence: { type: string, default: taint, description: "taint: Kubernetes is told that the node is off; none: nobody tells it." }
    node: { type: string, default: ledger, description: "ledger (the one that the drill's own pod writes on), or a name." }
    image: { type: string, default: "docker.io/library/busybox:1.35", description: "Image of the drill's own pod, with a shell." }
    within: { type: duration, default: 5m, description: How long the volume may be out of reach. }
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: volume-back
      rto: "${{ parameters.within }}"
      probes: [volume]
      source: "Field practice: node loss heals within 5 minutes"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    volume: { type: volume-ledger, storageClass: "${{ parameters.storageClass }}", image: "${{ parameters.image }}", every: 500ms, deadline: 2s }
  steadyState:
    - { api-ready: {}, within: 30s }
    - { nodes-ready: { asBefore: true }, within: 60s }
  guards: { maxDuration: 25m, stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Switch the node off
      drill: node-lost-with-volumes
      with: { node: "${{ parameters.node }}", fence: "${{ parameters.fence }}", how: unplug }
      hold: ${{ parameters.hold }}
      maxDuration: ${{ parameters.undoAfter }}
    - name: The volume is in use elsewhere
      check:
        - { volume-intact: {}, within: "${{ parameters.within }}" }
  after:
    recoveredFor: 4s
    recoverWithin: 6m
    # The old pod would write again now, if anybody let it.
    soak: 15s
    expect:
      - { nodes-ready: { asBefore: true }, within: 2m }
      - { volume-intact: {}, within: 2m }
