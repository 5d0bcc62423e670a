# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: worker-lost
  title: A worker loses its network
  description: >-
    A worker reaches no other node and no API server. Challenges the assumption that its pods move at once, and that the
    other nodes have room for them.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=2" } }
  parameters:
    node: { type: string, default: one, description: "one, or a worker's name." }
    watch: { type: string, default: demo, find: workloads.namespace, description: The namespace whose workloads are watched. }
    moveWithin: { type: duration, default: 6m, description: "How long pods may take to move once a node is not ready; by default they wait 5 minutes." }
    undoAfter: { type: duration, default: 9m, description: "The longest that the cut may last; keep it below your provider's auto-repair." }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 7m, description: The limit of rescheduled and customers-back. }
    hold: { type: hold, default: auto, description: How long the fault stays in. }
  objectives:
    - id: rescheduled
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Replace with your own: with default tolerations, pods move after about 6 minutes"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 1m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    # DaemonSets and StatefulSets wait for their node.
    workloads: { type: workload-ready, namespace: "${{ parameters.watch }}", kind: deployments }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.watch }}
      image: ${{ parameters.probeImage }}
  steadyState:
    - { nodes-ready: { asBefore: true }, within: 60s }
    - { workloads-available: { namespace: "${{ parameters.watch }}", asBefore: true }, within: 60s }
  guards: { maxDuration: 20m, stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Cut off a worker
      drill: node-offline
      with: { node: "${{ parameters.node }}", how: cut }
      hold: ${{ parameters.hold }}
      maxDuration: "${{ parameters.undoAfter }}"
    - name: Deployments recover on other nodes
      check:
        - workloads-available: { namespace: "${{ parameters.watch }}", kinds: [deployments], asBefore: true }
          within: "${{ parameters.moveWithin }}"
  after: { recoveredFor: 4s }
