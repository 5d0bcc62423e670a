# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: apiserver-all-lost
  title: No API server is left
  description: >-
    A bad flag rolled out everywhere, an expired certificate, a webhook that refuses everything: the API is gone
    as a whole, while every workload runs on. Nothing is scheduled or healed meanwhile. Challenges the
    assumption that the cluster is back as soon as its servers are.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { apiServers: ">=1" } }
  parameters:
    hold: { type: duration, default: 10s, description: How long all of them stay down. }
    namespace: { type: string, default: demo, find: app.namespace, description: Whose pods have to run on untouched. }
    rto: { type: duration, default: 60s, description: The limit of api-back. }
    failedRequests: { type: string, default: 10%, description: "The limit of customers-served. An application that goes down with the API loses far more." }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
  objectives:
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write]
      source: "Replace with your own: how long nobody may be able to deploy or heal"
    - id: scheduling-back
      rto: 90s
      probes: [scheduling]
      source: "Replace with your own: the scheduler may have to win its lease again after the API is back"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own"
    - id: customers-served
      failedRequests: ${{ parameters.failedRequests }}
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
    - { id: new-connections-back, rto: 2m, probes: [api-connect], optional: true }
    - { id: others-back, rto: 2m, probes: [each-server, etcd-write], optional: true }
  probes:
    each-server: { type: api-read, through: servers, every: 100ms, deadline: 1s }
    etcd-write: { type: etcd-write, every: 50ms }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  guards: { allowApiOutage: true, stopWhen: [{ probe: api-read, downFor: 2m }] }
  method:
    - name: Kill every API server and keep them down
      drill: apiserver-kill
      with: { server: all }
      hold: ${{ parameters.hold }}
  after:
    recoveredFor: 5s
    expect:
      - pods-ready: { namespace: "${{ parameters.namespace }}", unchanged: true, asBefore: true }
        within: 30s
      - { watch-fresh: {}, within: 20s }
