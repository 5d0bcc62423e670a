# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-command
  title: Stop a service on a node with your own command
  description: >-
    A pattern to copy: a command that breaks something on a node, its undo, and a check that shows the fault. Here the
    container runtime stops. Challenges the assumption that the node and its workloads recover once it is back.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ci-small }
  requires: { kubernetes: { nodes: ">=2" } }
  parameters:
    unit: { type: string, default: containerd, description: The systemd service to stop. }
    hold: { type: duration, default: 10s, description: How long the fault stays in. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 2m, description: The limit of customers-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "A worker is no part of the control plane; 5 % for nodes that share one machine"
    - { id: others-back, rto: 2m, probes: [api-write, api-connect, workloads], optional: true }
  probes:
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  steadyState:
    - { api-ready: {}, within: 30s }
    - { nodes-ready: { asBefore: true }, within: 60s }
    - { workloads-available: { asBefore: true }, within: 60s }
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Stop the node's service
      drill: node-command
      with:
        node: one
        argv: [systemctl, stop, "${{ parameters.unit }}"]
        undo: [systemctl, start, "${{ parameters.unit }}"]
        effect: { argv: [systemctl, is-active, "${{ parameters.unit }}"], exitCode: 3 }
      hold: ${{ parameters.hold }}
      maxDuration: ${{ parameters.undoAfter }}
  after:
    recoveredFor: 4s
    soak: 10s
    expect:
      - { nodes-ready: { asBefore: true }, within: 2m }
      - { workloads-available: { asBefore: true }, within: 2m }
