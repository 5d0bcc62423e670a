# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-member-replace
  title: An etcd machine is gone for good
  description: >-
    A disk dies, an instance is terminated. The member must be removed, and a new one joined with an empty folder,
    without ever losing quorum. Challenges the assumption that somebody can do this at night, in the right order,
    in minutes.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 5s, description: How long the fault stays in. }
    rto: { type: duration, default: 5s, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "etcd tuning guide: a new leader within 1 to 2 s (election timeout 1 s, randomised); 5 s allow for one split vote"
    - id: redundancy-back
      rto: 5m
      of: redundancyRestored
      source: "Field practice: a lost control-plane node is replaced within 5 minutes"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Lose a follower with its disk, and replace it
      drill: etcd-member-replace
      with: { member: follower }
      hold: ${{ parameters.hold }}
    - name: The new member votes
      check:
        - { etcd-members: { healthy: all, learners: 0 }, within: 30s }
