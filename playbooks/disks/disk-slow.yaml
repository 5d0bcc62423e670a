# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: disk-slow
  title: The disk under etcd gets slow
  description: >-
    A volume runs out of burst credits, or a neighbour takes its bandwidth. Every health check stays green.
    Challenges the assumption that one slow disk of three doesn't matter.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  parameters:
    member: { type: string, default: leader, description: "Whose disk: leader, follower, majority, or a member's name." }
    latency: { type: duration, default: 100ms, description: The mean time of a sync. }
    hold: { type: duration, default: 30s, description: How long the disk stays slow. }
    within: { type: duration, default: 5s, description: How long 95 % of the API's writes may take. }
  objectives:
    - id: writes-in-time
      latency: ${{ parameters.within }}
      percentile: 95
      probes: [api-write]
      source: "Replace with your own: how long a write may take on a slow disk"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [etcd-write, api-read, api-connect], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 100ms, deadline: 5s }
    api-write: { type: api-write, deadline: 10s }
  guards: { stopWhen: [{ probe: etcd-write, downFor: 1m }] }
  method:
    - name: Slow the disk
      drill: disk-slow
      with: { member: "${{ parameters.member }}", latency: "${{ parameters.latency }}" }
      hold: ${{ parameters.hold }}
  after:
    recoveredFor: 4s
    recoverWithin: 4m
    expect:
      - { etcd-consistent: {}, within: 30s }
