# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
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
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    rto: { type: duration, default: 2m, description: The limit of members-agree-again. }
  objectives:
    - id: members-agree-again
      rto: ${{ parameters.rto }}
      of: dataVerified
      source: "Replace with your own: how long wrong reads may be served"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 30s, probes: [etcd-write, api-read, api-write, api-connect], optional: true }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Change a value in one member's database
      drill: etcd-corrupt-member
      with: { member: follower }
      hold: ${{ parameters.hold }}
      minHold: 8s
