# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: apiserver-kill
  title: One API server dies
  description: >-
    A control-plane machine is lost, or its API server is killed for want of memory. Clients reach the API
    through a load balancer that takes a dead server out. Challenges the assumption that nobody notices: clients
    that were connected to it do, until they dial again.
  owner: platform-sre
  cadence: monthly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { apiServers: ">=2" } }
  parameters:
    server: { type: string, default: one, description: "one, minority, or an API server's name." }
    hold: { type: hold, default: auto, description: How long it stays down. }
    rto: { type: duration, default: 8s, find: rto.measurable, description: Longest interruption that passes. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
  objectives:
    - id: reads-through-the-front
      rto: ${{ parameters.rto }}
      probes: [api-read]
      source: "HAProxy's default timers take a dead server out after three checks, 2 s apart; a client needs 2 s more to give up and dial again"
    - id: writes-through-the-front
      rto: ${{ parameters.rto }}
      probes: [api-write]
      source: "As for reads"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - id: customers-served
      failedRequests: 1%
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
    - { id: new-connections-back, rto: 30s, probes: [api-connect], optional: true }
    - { id: others-back, rto: 30s, probes: [each-server, watch, workloads], optional: true }
  probes:
    api-read: { type: api-read, every: 50ms, deadline: 1s }
    api-write: { type: api-write, every: 50ms, deadline: 1s }
    each-server: { type: api-read, through: servers, every: 100ms, deadline: 1s }
    workloads: { type: workload-ready, every: 500ms, deadline: 2s }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  guards: { stopWhen: [{ probe: api-read, downFor: 30s }] }
  method:
    - name: Kill an API server and keep it down
      drill: apiserver-kill
      with: { server: "${{ parameters.server }}" }
      hold: ${{ parameters.hold }}
      minHold: 15s
    - name: The others answer
      check:
        - { api-ready: { servers: all-but-one }, within: 5s }
        - { api-latency: { p99: 1s } }
  after:
    expect:
      - { api-error-rate: { atMost: 1, from: shots } }
      - { watch-fresh: {}, within: 20s }
