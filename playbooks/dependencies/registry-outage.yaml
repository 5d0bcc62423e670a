# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: registry-outage
  title: The image registry is unreachable while a node is replaced
  description: >-
    All workers lose the registry, and one node is drained. The plan lists who pulls from there, and the run names the
    workloads that can't start elsewhere. A new node would have no cached images at all. Challenges the assumption that
    only deployments need the registry.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=2" } }
  parameters:
    address: { type: string, default: "", description: "Required: the registry's host, and those of its mirrors." }
    port: { type: int, default: 443, description: Its port. }
    node: { type: string, default: one, description: "The node to drain: one (the busiest), or a name." }
    startWithin: { type: duration, default: 2m, description: How long evicted pods may take to run elsewhere. }
    deleteEmptyDirData: { type: boolean, default: false, description: "Also evict pods with an emptyDir volume, and lose its data." }
    force: { type: boolean, default: false, description: Also evict pods that no controller will recreate. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5m, description: The limit of workloads-back and customers-back. }
    hold: { type: hold, default: auto, description: How long the fault stays in. }
  objectives:
    - id: workloads-back
      rto: ${{ parameters.rto }}
      step: Drain a node
      probes: [workloads]
      source: "Replace with your own: how long replacing a node may take"
    - id: customers-back
      rto: ${{ parameters.rto }}
      step: Drain a node
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 5m, probes: [customers, api-read, api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  steadyState:
    - { nodes-ready: { asBefore: true }, within: 60s }
    - { workloads-available: { asBefore: true }, within: 60s }
  guards: { maxDuration: 25m }
  method:
    - name: Cut off the registry
      drill: dependency-outage
      with: { address: "${{ parameters.address }}", ports: ["${{ parameters.port }}"], node: workers }
    - name: Drain a node
      drill: node-drain
      with:
        node: ${{ parameters.node }}
        deleteEmptyDirData: ${{ parameters.deleteEmptyDirData }}
        force: ${{ parameters.force }}
        timeout: 3m
      hold: ${{ parameters.hold }}
    - name: Evicted pods start without the registry
      check:
        - { workloads-available: { asBefore: true }, within: "${{ parameters.startWithin }}" }
    - name: Uncordon the node
      undo: Drain a node
    - name: Restore access to the registry
      undo: Cut off the registry
  after: { recoveredFor: 4s }
