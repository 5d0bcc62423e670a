# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: gitops-rebuild
  title: A namespace is rebuilt from git
  description: >-
    Deletes a namespace, and has Argo CD or Flux make it again. Challenges the assumption that everything is in git.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-10]
spec:
  requires: { kubernetes: {} }
  parameters:
    namespace: { type: string, default: NAMESPACE, description: The namespace that is deleted. Required. }
    within: { type: duration, default: 5m, description: Longest wait for Argo CD or Flux. }
    rto: { type: duration, default: 10m, description: Longest time without its workloads. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: rebuilt
      rto: "${{ parameters.rto }}"
      probes: [workloads]
      source: Replace with your own
    - id: customers-back
      rto: "${{ parameters.rto }}"
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 10m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}", every: 500ms, deadline: 2s }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  sentinel: false
  steadyState:
    - { workloads-available: { namespace: "${{ parameters.namespace }}" }, within: 2m }
  method:
    - name: Delete the namespace and rebuild it
      drill: gitops-rebuild
      with: { namespaces: "${{ parameters.namespace }}", within: "${{ parameters.within }}" }
