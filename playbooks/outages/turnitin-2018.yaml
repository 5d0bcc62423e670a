# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://fable.sh/blog/kubernetes-and-the-menace-elb-the-tale-of-an-outage/
# What differs: Here packets are dropped in place of an address that changes: a new connection does not help the kubelet either.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: turnitin-2018
  title: A worker loses the API, and its pods are replaced
  description: >-
    After an outage that Turnitin described in July 2018: the API's load balancer changed its address, and around
    half the nodes stopped reporting for 15 minutes. Drops what one worker exchanges with the API servers,
    without closing a connection. Challenges the assumption that a healthy node keeps its pods.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { apiServers: ">=1", nodes: ">=3" } }
  parameters:
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    hold: { type: hold, default: auto, description: How long the worker has no API before its pods are looked for. Longer than the node monitor's grace period. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5m, description: The limit of pods-replaced and customers-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: pods-replaced
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: node loss heals within 5 minutes. Grace period and tolerations are printed with the result"
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "The control plane nodes still reach each other; 5 % for nodes that share one machine"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 30s, probes: [api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, kind: deployments, namespace: "${{ parameters.namespace }}" }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Cut one worker off from the API
      drill: network-partition
      # The kubelet's own port shows that the cut works in both directions.
      with: { isolate: one-worker, from: control-planes, ports: [apiserver, kubelet] }
      hold: ${{ parameters.hold }}
      minHold: 60s
      maxDuration: ${{ parameters.undoAfter }}
    - name: The worker counts as lost
      check:
        - { events: { reason: NodeNotReady, involvedKind: Node, atLeast: 1 }, within: 60s }
    - name: Its pods are replaced on other nodes
      check:
        - workloads-available: { namespace: "${{ parameters.namespace }}", kinds: [deployments], asBefore: true }
          within: 6m
  after: { recoveredFor: 4s, recoverWithin: 6m }
