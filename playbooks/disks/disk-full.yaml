# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: disk-full
  title: The disk of an etcd member fills up
  description: >-
    Forgotten snapshots take the last free block, and etcd exits.
    Challenges the assumption that the member comes back by itself once there is room.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha-disks }
  requires: { etcd: { members: ">=3" } }
  parameters:
    member: { type: string, default: follower, description: "Whose disk: leader, follower, or a member's name." }
    hold: { type: hold, default: auto, description: How long the disk stays full after etcd has exited. }
    rto: { type: duration, default: 15s, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Replace with your own: an election takes up to twice the election timeout"
    - id: api-back
      rto: 20s
      probes: [api-write]
      source: "Replace with your own"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 30s, probes: [api-read, api-connect], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 1m }] }
  method:
    - name: Fill the disk
      drill: disk-full
      with: { member: "${{ parameters.member }}" }
      hold: ${{ parameters.hold }}
      minHold: 25s
  after: { recoveredFor: 4s, recoverWithin: 4m }
