# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: disk-stall
  title: The etcd leader's disk stalls
  description: >-
    The leader's writes hang, while it goes on answering and calling itself leader.
    Challenges the assumption that another member takes over, and that no write or lease is lost.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha-disks }
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the writes hang. }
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
    - name: Stall the disk
      drill: disk-stall
      with: { member: leader }
      hold: ${{ parameters.hold }}
      minHold: 25s
  after: { recoveredFor: 4s, recoverWithin: 4m }
