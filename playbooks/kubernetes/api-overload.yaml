# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: api-overload
  title: More clients than the API can serve
  description: >-
    Simulated agents on every node list and watch at once, more and more of them, until an ordinary client feels it.
    Challenges the assumption that the API's own limits keep the control plane at work: controllers must not lose
    their leases. Set exempt to see what happens when a flow schema lets the flood past these limits.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target:
    type: local
    members: 1
    kubernetes:
      nodes: 300
      # Small limits for a small machine. On a larger one take a thousand nodes, and the limits of your own cluster.
      apiServer: { args: [--max-requests-inflight=20, --max-mutating-requests-inflight=10] }
  requires: { kubernetes: { apiServers: ">=1" } }
  parameters:
    clients: { type: int, default: 256, description: How many clients there are at most. }
    from: { type: int, default: 8, description: How many begin. }
    exempt: { type: boolean, default: false, description: Exempt them from every limit of the API. }
    hold: { type: duration, default: 20s, description: How long they go on once it is felt. A lease is lost after 15 s. }
    rto: { type: duration, default: 2m, description: The limit of api-back. }
  objectives:
    - id: clients-served
      availability: 90%
      probes: [ordinary-client]
      source: "Replace with your own: how many reads may fail while the API is overloaded"
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, scheduling, api-connect]
      source: "Replace with your own: the flood itself is part of this time"
    - { id: others-back, rto: 2m, probes: [api-write], optional: true }
  probes:
    # Not as an administrator, whom the API never lets wait.
    ordinary-client: { type: api-read, as: ordinary-client, every: 200ms, deadline: 5s }
    api-read: { type: api-read, deadline: 5s }
    scheduling: { type: pod-schedulable, every: 2s, deadline: 10s }
  steadyState:
    - { api-ready: {}, within: 30s }
    - { lease-held: {}, within: 30s }
  guards: { stopWhen: [{ probe: api-read, downFor: 1m }] }
  method:
    - name: Flood the API
      drill: api-overload
      with: { clients: "${{ parameters.clients }}", from: "${{ parameters.from }}", exempt: "${{ parameters.exempt }}" }
      hold: ${{ parameters.hold }}
  after:
    recoveredFor: 4s
    expect:
      - { api-ready: {}, within: 60s }
      # Controllers kept their leases all the time.
      - { lease-held: { unchanged: true }, within: 30s }
