# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://status.openai.com/incidents/ctrsv3lwd797
# What differs: Here the servers are frozen and not flooded (api-overload does that), for seconds, and DNS keeps its cache.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: openai-2024
  title: Every API server stops answering at once
  description: >-
    After OpenAI's outage of 11 December 2024: a new telemetry service made every node query the API at once, and
    the control planes of most large clusters were overwhelmed. Freezes every API server instead: connections are
    accepted, and kubectl hangs. Challenges the assumption that services run on without a control plane, and that
    you can still get in to repair it.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { apiServers: ">=1" } }
  parameters:
    hold: { type: duration, default: 30s, description: How long they stay frozen. After some 80 s a kubelet restarts its API server. }
    namespace: { type: string, default: demo, find: app.namespace, description: Whose pods have to run on untouched. }
    rto: { type: duration, default: 2m, description: The limit of api-back. }
    failedRequests: { type: string, default: 10%, description: "The limit of customers-served. An application that goes down with the API loses far more." }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write]
      source: "Replace with your own: how long your services live without a control plane. OpenAI's had 20 minutes, until cached DNS records expired"
    - id: scheduling-back
      rto: 3m
      probes: [scheduling]
      source: "Replace with your own: the scheduler may have to win its lease again after the API is back"
    - id: customers-served
      failedRequests: ${{ parameters.failedRequests }}
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
    - { id: new-connections-back, rto: 3m, probes: [api-connect], optional: true }
    - { id: others-back, rto: 3m, probes: [each-server], optional: true }
  probes:
    each-server: { type: api-read, through: servers, every: 100ms, deadline: 1s }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  guards: { allowApiOutage: true, stopWhen: [{ probe: api-read, downFor: 3m }] }
  method:
    - name: Freeze every API server
      drill: apiserver-pause
      with: { server: all }
      hold: ${{ parameters.hold }}
  after:
    recoveredFor: 5s
    expect:
      - pods-ready: { namespace: "${{ parameters.namespace }}", unchanged: true, asBefore: true }
        within: 30s
      - { watch-fresh: {}, within: 20s }
