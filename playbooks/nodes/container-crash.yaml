# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: container-kill
  title: A container is killed
  description: >-
    The most frequent failure there is: a program runs out of memory or crashes. Its pod stays, and the
    kubelet starts it again. Weekly, because it costs seconds and shows whether anybody notices.
  owner: platform-sre
  cadence: weekly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ci-small }
  requires: { kubernetes: { nodes: ">=1" } }
  parameters:
    namespace: { type: string, default: demo, find: app.namespace, description: Whose workloads are watched. }
    selector: { type: string, default: app=web, find: app.selector, description: Label selector of the pods to pick one from. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 60s, description: The limit of container-back and customers-back. }
  objectives:
    - id: container-back
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: a crashed pod is back within a minute"
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "A container of yours is no part of the control plane; 5 % for nodes that share one machine"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 2m, probes: [api-write, api-connect], optional: true }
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
    - name: Kill one
      drill: container-kill
      with: { namespace: "${{ parameters.namespace }}", selector: "${{ parameters.selector }}" }
      hold: 5s
  after: { recoveredFor: 4s }
