# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: leader-crash
  title: The etcd leader's machine dies
  description: >-
    Power supplies fail, and the out-of-memory killer picks the biggest process. The leader cannot hand over, so
    writes wait for an election. Challenges the assumption that a dead control-plane machine costs clients seconds
    and no data.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    rto: { type: duration, default: 5s, find: rto.election, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "etcd tuning guide: a new leader within 1 to 2 s (election timeout 1 s, randomised); 5 s allow for one split vote"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Kill the leader and keep it down
      drill: etcd-member-crash
      with: { member: leader }
      hold: ${{ parameters.hold }}
      minHold: 6s
  after:
    expect:
      - { etcd-leader-stable: { for: 2s }, within: 10s }
