# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: upstream-dns-outage
  title: The upstream DNS servers are unreachable
  description: >-
    The cluster's DNS pods lose the resolvers that they forward to, so outside names fail as caches expire. Challenges
    the assumption that workloads which only call each other don't notice.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=1" } }
  parameters:
    address: { type: string, default: "", description: "Required: the addresses of all upstream resolvers, separated by commas." }
    port: { type: int, default: 53, description: Its port. }
    namespace: { type: string, default: kube-system, find: dns.namespace, description: Where the cluster's DNS runs. }
    selector: { type: string, default: k8s-app=kube-dns, find: dns.selector, description: Labels of its pods. }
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
      source: "Replace with your own: workloads should ride out a short outage of outside names"
    - id: customers-served
      failedRequests: 1%
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  steadyState:
    - { workloads-available: { asBefore: true }, within: 60s }
  method:
    - name: Cut off the upstream resolvers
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
