# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: volume-node-lost
  title: A volume's node loses its network
  description: >-
    The node under a StatefulSet's volume is cut off. Its machine still runs, so the volume must not move. Shows how
    long the data is out of reach, and that no write is lost or made by a second pod. Uses a volume of its own from the
    default storage class.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=2" } }
  parameters:
    image: { type: string, default: "docker.io/library/busybox:1.35", description: "Image of the drill's own pod, with a shell." }
    hold: { type: duration, default: 1m, description: How long the node stays cut off once it is not ready. }
    rto: { type: duration, default: 5m, description: The limit of volume-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: volume-back
      rto: ${{ parameters.rto }}
      probes: [volume]
      source: "Replace with your own: the outage, plus the time that the pod may take to answer again"
    - { id: others-back, rto: 5m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    volume: { type: volume-ledger, image: "${{ parameters.image }}", every: 1s, deadline: 3s }
    customers: false
  steadyState:
    - { nodes-ready: { asBefore: true }, within: 60s }
  guards: { maxDuration: 20m, stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Cut off the volume's node
      drill: node-offline
      with: { node: ledger, how: cut }
      hold: "${{ parameters.hold }}"
      maxDuration: ${{ parameters.undoAfter }}
  after:
    recoveredFor: 4s
    expect:
      - { volume-intact: {}, within: 2m }
