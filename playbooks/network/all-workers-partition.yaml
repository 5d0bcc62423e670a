# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: workers-cut-off
  title: All workers lose the control plane nodes
  description: >-
    The link between two sites is gone, the load balancer's included. Pods on the workers go on, and nobody
    can look into them: it is the API server that dials the kubelet. No heartbeat arrives, and pods that reach
    the API by its service address do not get there. Challenges the assumption that a cluster that
    answers is one that can be operated.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { apiServers: ">=1", nodes: ">=2" } }
  parameters:
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    hold: { type: duration, default: 20s, description: How long they are parted. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5m, description: The limit of workloads-back and customers-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "The control plane nodes still reach each other; 5 % for nodes that share one machine"
    - id: workloads-back
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: node loss heals within 5 minutes. Grace period and tolerations are printed with the result"
    - id: redundancy-back
      rto: 5m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 5m, probes: [api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}" }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Cut the workers off
      drill: network-partition
      with: { isolate: workers, from: control-planes }
      hold: ${{ parameters.hold }}
      maxDuration: ${{ parameters.undoAfter }}
    - name: Join them again
      undo: Cut the workers off
    - name: Pods find a node again
      check:
        - { pod-schedulable: {}, within: 2m }
  after: { recoveredFor: 4s, recoverWithin: 6m }
