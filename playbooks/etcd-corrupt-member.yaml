# yaml-language-server: $schema=../schema/playbook.schema.json
apiVersion: firedrill.dev/v1
kind: Playbook
metadata:
  name: etcd-corrupt-member
  title: One etcd member's data is wrong
  description: >-
    A bit rots, a bug writes what it should not. The member votes and answers, and what it says differs.
    Challenges the assumption that monitoring notices: watch your alerts while the fault is in.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 8s, description: How long the fault stays in. }
  objectives:
    - id: members-agree-again
      rto: 2m
      of: dataVerified
      source: "Replace with your own: how long wrong reads may be served"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
  probes:
    etcd-write: { type: etcd-write, every: 20ms, deadline: 1s }
    etcd-read: { type: etcd-read, every: 50ms, deadline: 1s }
    etcd-status: { type: etcd-status, every: 100ms, deadline: 1s }
  steadyState:
    - etcd-healthy: {}
      within: 10s
    - etcd-members: { healthy: all }
      within: 10s
    - etcd-consistent: {}
      within: 10s
  guards:
    maxUnavailableMembers: 1
    stopWhen: [{ probe: etcd-write, downFor: 30s }]
  method:
    - name: Change a value in one member's database
      drill: etcd-corrupt-member
      with: { member: follower }
      hold: ${{ parameters.hold }}
    - name: Take the difference out again
      undo: Change a value in one member's database
  after:
    recoveredFor: 3s
    soak: 3s
