# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-drain
  title: A node is drained for maintenance
  description: >-
    The most frequent planned disruption there is. Evicts what runs on a node within the disruption budgets, and
    shows that no budget was violated at any instant. Challenges budgets that were never tried, and workloads
    that no budget protects.
  owner: platform-sre
  cadence: monthly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=2" } }
  parameters:
    node: { type: string, default: one, description: "one, or a node's name." }
    hold: { type: hold, default: auto, description: How long it stays drained. }
    deleteEmptyDirData: { type: boolean, default: false, description: "Also evict pods with an emptyDir volume, and lose its data." }
    force: { type: boolean, default: false, description: Also evict pods that no controller will recreate. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 10s, description: How long requests to a Service may fail. }
  objectives:
    - id: never-unavailable
      availability: 95%
      probes: [api-read]
      source: "A drain should not interrupt the control plane. 95 % allows one slow read among the twenty or more of a short drain"
    - id: redundancy-back
      rto: 5m
      of: redundancyRestored
      source: "Field practice: workloads of a lost node are back within 5 minutes; a drained one is uncordoned after the hold"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "A drain is planned, so a Service with a spare replica and a budget fails no request. Replace with your own"
    - { id: others-back, rto: 1m, probes: [api-write, api-connect], optional: true }
  probes:
    api-read: { type: api-read, every: 100ms, deadline: 2s }
    workloads: { type: workload-ready, every: 500ms, deadline: 2s }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  guards: { stopWhen: [{ probe: api-read, downFor: 30s }] }
  method:
    - name: Drain the node
      drill: node-drain
      with:
        node: ${{ parameters.node }}
        deleteEmptyDirData: ${{ parameters.deleteEmptyDirData }}
        force: ${{ parameters.force }}
        ignoreDaemonSets: true
        timeout: 5m
      hold: ${{ parameters.hold }}
    - name: The workloads are elsewhere
      check:
        - { workloads-available: { asBefore: true }, within: 60s }
        - { drain-complete: { from: Drain the node } }
        - { pdb-respected: { ifAny: true, asBefore: true } }
  after:
    expect:
      - { nodes-ready: { unschedulable: false, asBefore: true }, within: 30s }
      - { pdb-respected: { ifAny: true, asBefore: true } }
