# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-lost
  title: A node falls silent, and its pods run elsewhere
  description: >-
    A hypervisor hangs or a machine loses its network: no heartbeat, no goodbye, and every connection to it
    stays open. The controller manager waits for its grace period, taints the node, and evicts its pods when
    their tolerations run out; only then are they rescheduled. Challenges the assumption that Kubernetes
    moves pods at once.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { nodes: ">=3" } }
  parameters:
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    node: { type: string, default: one, description: "one (a worker), one-control-plane, or a name." }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5m, description: The limit of rescheduled and customers-back. }
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: rescheduled
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: node loss heals within 5 minutes. Grace period and tolerations are printed with the result"
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "A worker is no part of the control plane; 5 % for nodes that share one machine"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      source: "Replace with your own"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 1m, probes: [api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}" }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  guards: { maxDuration: 20m, stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Freeze the machine
      drill: node-offline
      with: { node: "${{ parameters.node }}", how: freeze }
      hold: ${{ parameters.hold }}
      maxDuration: ${{ parameters.undoAfter }}
    - name: Its pods run elsewhere
      check:
        - workloads-available: { namespace: "${{ parameters.namespace }}", asBefore: true }
          within: 7m # by default, pods stay on a lost node for 5 minutes
  after: { recoveredFor: 4s }
