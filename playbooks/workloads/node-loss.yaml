# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-offline
  title: A node goes silent
  description: >-
    The machine is gone: no heartbeat, no goodbye. The controller manager waits for its grace period, taints the
    node, and evicts its pods when their tolerations run out; only then are they rescheduled. Challenges the
    assumption that Kubernetes moves pods at once.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=2" } }
  parameters:
    node: { type: string, default: one, description: "one, or a node's name." }
    how: { type: string, default: kill, description: "kill or pause its kubelet." }
    hold: { type: hold, default: auto, description: How long it stays silent after it was seen to be. }
    namespace: { type: string, default: demo, find: app.namespace, description: Whose workloads are watched. }
    name: { type: string, default: web, find: app.name, description: The Deployment to watch. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5m, description: The limit of workloads-back and customers-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: workloads-back
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: node loss heals within 5 minutes. Grace period and tolerations are printed with the result"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      source: "Replace with your own"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 1m, probes: [scheduling, api-read, api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}", name: "${{ parameters.name }}", kind: deployments, every: 500ms, deadline: 2s }
    scheduling: { type: pod-schedulable, every: 2s }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  guards: { maxDuration: 20m, stopWhen: [{ probe: api-read, downFor: 30s }] }
  method:
    - name: Silence it
      drill: node-offline
      with: { node: "${{ parameters.node }}", how: "${{ parameters.how }}" }
      hold: ${{ parameters.hold }}
      minHold: 45s
      maxDuration: ${{ parameters.undoAfter }}
    - name: Its pods run elsewhere
      check:
        - workloads-available: { namespace: "${{ parameters.namespace }}", name: "${{ parameters.name }}" }
          within: 7m # by default, pods stay on a lost node for 5 minutes
  after: { recoveredFor: 4s }
