# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: apiserver-pause
  title: One API server hangs
  description: >-
    A server that hangs is worse than one that is dead: the kernel still accepts connections for it, and nothing
    answers. Only a health check with a time-out takes it out, and only clients with deadlines leave it.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { apiServers: ">=2" } }
  parameters:
    hold: { type: hold, default: auto, description: How long it hangs. }
    rto: { type: duration, default: 14s, description: The limit of service-through-the-front. }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: service-through-the-front
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write]
      source: "With option httpchk, HAProxy's default timers take a hung server out after three checks that each take 2 s, 2 s apart; a client needs 2 s more to give up and dial again"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: new-connections-back, rto: 30s, probes: [api-connect], optional: true }
    - { id: others-back, rto: 30s, probes: [each-server, watch], optional: true }
  probes:
    api-read: { type: api-read, every: 50ms, deadline: 1s }
    api-write: { type: api-write, every: 50ms, deadline: 1s }
    each-server: { type: api-read, through: servers, every: 100ms, deadline: 1s }
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  guards: { stopWhen: [{ probe: api-read, downFor: 30s }] }
  method:
    - name: Hang an API server
      drill: apiserver-pause
      with: { server: one }
      hold: ${{ parameters.hold }}
      minHold: 16s
  after:
    expect:
      - { watch-fresh: {}, within: 20s }
