# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://medium.com/@SkyscannerEng/how-a-couple-of-characters-brought-down-our-site-356ccaf1fbc3
# What differs: One namespace goes instead of every one, and it comes back from a snapshot of etcd instead of from templates.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: skyscanner-2021
  title: A template deletes everything in a namespace
  description: >-
    After Skyscanner's outage of 25 August 2021: a change to a template deleted every service, everywhere. Deletes
    one namespace with everything in it, and restores its objects from a snapshot of etcd while the rest of the
    cluster runs on. Challenges the assumption that a backup of the whole cluster also brings back a part of it.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-10]
spec:
  requires: { etcd: { members: ">=1" }, kubernetes: { apiServers: ">=1" } }
  parameters:
    namespace: { type: string, default: demo, description: "What is deleted; only on disposable clusters." }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 10m, description: The limit of workloads-back and customers-back. }
  objectives:
    - id: workloads-back
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Replace with your own: how long this service may be down. Skyscanner's was for four and a half hours"
    - id: others-served
      rto: 10s
      probes: [api-read]
      source: "Replace with your own: restoring one namespace should interrupt nobody else"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 10m, probes: [api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}", every: 500ms }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
    etcd-write: false
  steadyState:
    - { etcd-healthy: {}, within: 10s }
    - { api-ready: {}, within: 10s }
    - { lease-held: {}, within: 10s }
    - { nodes-ready: { asBefore: true }, within: 10s }
    - { workloads-available: { asBefore: true }, within: 30s }
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Take a snapshot
      drill: etcd-snapshot
    - name: Delete the namespace, then restore it
      drill: namespace-delete
      with: { namespace: "${{ parameters.namespace }}", from: Take a snapshot }
  after:
    recoveredFor: 4s
    expect:
      - { workloads-available: { asBefore: true }, within: 2m }
      - { nodes-ready: { asBefore: true }, within: 10s }
