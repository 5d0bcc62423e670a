# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: pod-kill
  title: A pod is killed
  description: >-
    The smallest failure there is, and the one that every controller is built for. Shows that the replacement is
    there, and how long clients had one less.
  owner: platform-sre
  cadence: monthly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=1" } }
  parameters:
    namespace: { type: string, default: demo, find: app.namespace, description: Where the pod is. }
    selector: { type: string, default: app=web, find: app.selector, description: Labels of the pods to pick from. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 60s, description: The limit of pod-back and customers-back. }
  objectives:
    - id: pod-back
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: a crashed pod is back within a minute"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}", every: 100ms, deadline: 1s }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  method:
    - name: Kill one pod
      drill: pod-kill
      with: { namespace: "${{ parameters.namespace }}", selector: "${{ parameters.selector }}", pods: one }
      hold: 2s
    - name: It is replaced
      check:
        - { workloads-available: { namespace: "${{ parameters.namespace }}", asBefore: true }, within: 60s }
