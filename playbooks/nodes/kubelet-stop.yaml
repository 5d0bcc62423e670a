# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: kubelet-stop
  title: A kubelet stops, and everything it started goes on
  description: >-
    A full disk, a broken configuration, a certificate that has run out. The machine is well, its containers
    run, and the cluster believes it lost: pods are started a second time elsewhere while the first ones
    still write. Challenges workloads that count on being the only one.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { nodes: ">=3" } }
  parameters:
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    hold: { type: hold, default: auto, description: How long it stays stopped after the node was seen to be lost. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5m, description: The limit of rescheduled and customers-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: rescheduled
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: node loss heals within 5 minutes. Grace period and tolerations are printed with the result"
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "A kubelet is no part of the control plane; 5 % for nodes that share one machine"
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
    - name: Stop it
      drill: kubelet-stop
      with: { node: one }
      hold: ${{ parameters.hold }}
      maxDuration: ${{ parameters.undoAfter }}
    - name: Its pods run elsewhere, too
      check:
        - workloads-available: { namespace: "${{ parameters.namespace }}", asBefore: true }
          within: 7m # by default, pods stay on a lost node for 5 minutes
  after: { recoveredFor: 4s }
