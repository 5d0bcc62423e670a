# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://github.com/zalando-incubator/kubernetes-on-aws/blob/dev/docs/postmortems/jan-2019-dns-outage.md
# What differs: Here DNS is scaled to nothing and does not run out of memory, so no load meets the pods when they return.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: zalando-2019
  title: Every DNS pod dies at once, and DNS stays down
  description: >-
    After Zalando's outage of 7 January 2019: a burst of queries ran all CoreDNS pods out of memory, and their
    replacements too. Kills every DNS pod, which Kubernetes repairs, then keeps DNS down until somebody repairs
    it. Challenges the assumption that your alerts arrive without the cluster's DNS.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { nodes: ">=1" } }
  parameters:
    hold: { type: duration, default: 2m, description: How long DNS stays down. Give your alerts time to fire. }
    namespace: { type: string, default: kube-system, find: dns.namespace, description: Where DNS runs. }
    name: { type: string, default: coredns, find: dns.name, description: The Deployment to watch. }
    selector: { type: string, default: k8s-app=kube-dns, find: dns.selector, description: Labels of the DNS Deployment and its pods. }
    service: { type: string, default: kube-dns, find: dns.service, description: The DNS Service. }
    appService: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 60s, description: The limit of pods-replaced. }
  objectives:
    - id: pods-replaced
      rto: ${{ parameters.rto }}
      probes: [dns-pods]
      step: Kill every DNS pod at once
      source: "Field practice: a crashed pod is back within a minute"
    - id: dns-repaired
      rto: 10m
      probes: [dns-pods]
      step: Keep DNS down
      source: "Replace with your own: how long your services live without DNS. Zalando's shop returned errors for over an hour"
    - id: customers-back
      rto: 10m
      step: Keep DNS down
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 10m, probes: [api-read, customers, api-write, api-connect], optional: true }
  probes:
    dns-pods: { type: workload-ready, namespace: "${{ parameters.namespace }}", name: "${{ parameters.name }}", every: 100ms, deadline: 1s }
    customers:
      type: service
      service: ${{ parameters.appService }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Kill every DNS pod at once
      drill: pod-kill
      with: { namespace: "${{ parameters.namespace }}", selector: "${{ parameters.selector }}", pods: all }
      hold: 2s
    - name: Kubernetes has replaced the DNS pods
      check:
        - workloads-available: { namespace: "${{ parameters.namespace }}", name: "${{ parameters.name }}" }
          within: 60s
    - name: Keep DNS down
      drill: coredns-outage
      with: { namespace: "${{ parameters.namespace }}", selector: "${{ parameters.selector }}", service: "${{ parameters.service }}" }
      hold: ${{ parameters.hold }}
    - name: Repair DNS
      undo: Keep DNS down
