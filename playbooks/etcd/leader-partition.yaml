# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-partition
  title: The network cuts the etcd leader off
  description: >-
    A switch port, a firewall rule, a full conntrack table: the leader runs and clients reach it, but its peers do
    not. It must stop serving while the others elect. Challenges the assumption that there are never two leaders,
    and that nothing acknowledged before the cut is lost.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    rto: { type: duration, default: 30s, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Field practice: a new leader within 30 s of a partition; etcd itself needs 1 to 2 s"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 60s }] }
  method:
    - name: Cut the leader off
      drill: etcd-partition
      with: { isolate: leader }
      hold: ${{ parameters.hold }}
      minHold: 8s
