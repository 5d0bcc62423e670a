# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: coredns-outage
  title: No name server is left in the cluster
  description: >-
    CoreDNS is scaled to nothing, as a bad change or a bad image would have it. Every name that is not cached
    stops resolving. Challenges the assumption that DNS comes back as fast as its pods do.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=1" } }
  parameters:
    hold: { type: duration, default: 5s, description: How long there is none. }
    namespace: { type: string, default: kube-system, find: dns.namespace, description: Where DNS runs. }
    name: { type: string, default: coredns, find: dns.name, description: The Deployment to watch. }
    selector: { type: string, default: k8s-app=kube-dns, find: dns.selector, description: Labels of the DNS Deployment and its pods. }
    service: { type: string, default: kube-dns, find: dns.service, description: The DNS Service. }
    appService: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 60s, description: The limit of dns-back and customers-back. }
  objectives:
    - id: dns-back
      rto: ${{ parameters.rto }}
      probes: [coredns]
      source: "Field practice: a crashed pod is back within a minute"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    coredns: { type: workload-ready, namespace: "${{ parameters.namespace }}", name: "${{ parameters.name }}", every: 100ms, deadline: 1s }
    customers:
      type: service
      service: ${{ parameters.appService }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  method:
    - name: Take CoreDNS away
      drill: coredns-outage
      with: { namespace: "${{ parameters.namespace }}", selector: "${{ parameters.selector }}", service: "${{ parameters.service }}" }
      hold: ${{ parameters.hold }}
