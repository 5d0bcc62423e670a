# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: worker-poweroff
  title: A worker loses power and comes back
  description: >-
    The machine shuts down and is started again some minutes later. What ran on it is gone, not frozen.
    Shows that kubelet, container runtime and pods come back without anybody, with the address the machine
    had.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { nodes: ">=3" } }
  parameters:
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    hold: { type: hold, default: auto, description: How long it stays off after it was seen to be lost. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5m, description: The limit of workloads-back and customers-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: node-back
      rto: 5m
      of: redundancyRestored
      source: "Field practice: node loss heals within 5 minutes"
    - id: workloads-back
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: node loss heals within 5 minutes. Grace period and tolerations are printed with the result"
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "A worker is no part of the control plane; 5 % for nodes that share one machine"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 1m, probes: [api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}", kind: deployments }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  guards: { maxDuration: 20m, stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Switch it off
      drill: node-offline
      with: { node: one, how: unplug }
      hold: ${{ parameters.hold }}
      minHold: 10s
      maxDuration: ${{ parameters.undoAfter }}
  after: { recoveredFor: 4s }
