# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: disk-margin
  title: How slow may etcd's disks get?
  description: >-
    Slows the disks of a majority step by step, until writes to the API take too long.
    Challenges the assumption that your disks are far from that point.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha-disks }
  parameters:
    from: { type: duration, default: 25ms, description: The first time of a sync. It must be well above what your disks take. }
    to: { type: duration, default: 400ms, description: The longest time of a sync. }
    atLeast: { type: duration, default: 25ms, description: The time of a sync that the API has to bear. }
    within: { type: duration, default: 1s, description: The limit of api-in-time. }
  objectives:
    - id: api-in-time
      latency: ${{ parameters.within }}
      percentile: 99
      probes: [api-write]
      source: "Kubernetes' own objective for calls that change an object"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
  accept:
    - { probe: api-read, reason: the dose rises until the API suffers }
    - { probe: api-connect, reason: the dose rises until the API suffers }
  probes:
    etcd-write: false
  guards: { maxDuration: 45m, stopWhen: [{ probe: api-write, downFor: 20s }] }
  method:
    - name: Slow the disks step by step
      drill: disk-slow
      with: { member: majority }
      rise: { from: "${{ parameters.from }}", to: "${{ parameters.to }}", atLeast: "${{ parameters.atLeast }}" }
      hold: 30s
  after:
    recoveredFor: 4s
    recoverWithin: 4m
    expect:
      - { etcd-consistent: {}, within: 30s }
