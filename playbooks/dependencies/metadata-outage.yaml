# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: metadata-outage
  title: The cloud's metadata service is unreachable
  description: >-
    The pods of a namespace lose the service that hands out their cloud credentials. The nodes keep it. Challenges the
    assumption that credentials are cached and refreshed well before they expire.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=1" } }
  parameters:
    address: { type: string, default: "", description: "Required: the address that your pods get credentials from." }
    port: { type: int, default: 80, description: Its port. }
    namespace: { type: string, default: demo, find: app.namespace, description: Whose pods lose it. }
    selector: { type: string, default: "", description: "Only pods with these labels; empty for all of the namespace." }
    how: { type: string, default: silent, description: "silent, refused or slow." }
    hold: { type: duration, default: 1m, description: How long the outage lasts. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    availability: { type: string, default: 99%, description: The limit of workloads-stay-ready. }
  objectives:
    - id: workloads-stay-ready
      availability: ${{ parameters.availability }}
      probes: [workloads]
      source: "Replace with your own: workloads should ride out a short outage of the metadata service"
    - id: customers-served
      failedRequests: 1%
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}" }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  steadyState:
    - { workloads-available: { namespace: "${{ parameters.namespace }}", asBefore: true }, within: 60s }
  method:
    - name: Cut off the metadata service
      drill: dependency-outage
      with:
        address: "${{ parameters.address }}"
        ports: ["${{ parameters.port }}"]
        namespace: "${{ parameters.namespace }}"
        selector: "${{ parameters.selector }}"
        how: "${{ parameters.how }}"
      hold: "${{ parameters.hold }}"
  after:
    recoveredFor: 4s
    expect:
      # A restart means that a crash or a liveness probe made the outage worse.
      - { pods-ready: { namespace: "${{ parameters.namespace }}", unchanged: true, asBefore: true } }
