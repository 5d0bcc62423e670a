# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: backup-and-certificates
  title: A backup is taken and verified, and no certificate runs out soon
  description: >-
    Breaks nothing. A backup counts once it was restored somewhere: the snapshot is taken from a follower,
    its checksum, its key count and a trial restore are checked. Beside it, the days left of every
    certificate. Weekly, because both fail silently.
  owner: platform-sre
  cadence: weekly
  controls: [soc2:A1.2, iso27001:A.8.13, nist-800-53:CP-9]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=1" } }
  parameters:
    atLeast: { type: duration, default: 30d, description: How long every certificate must still be valid. }
    rto: { type: duration, default: 5s, description: The limit of writes-go-on. }
  objectives:
    - id: api-unmoved
      availability: 95%
      probes: [api-read]
      source: "A backup is no outage; 5 % for nodes that share one machine"
    - id: writes-go-on
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "A snapshot is read from one member; etcd goes on meanwhile"
    - { id: others-back, rto: 2m, probes: [api-write, api-connect], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
  steadyState:
    - { etcd-healthy: {}, within: 30s }
    - { api-ready: {}, within: 30s }
    - { lease-held: {}, within: 30s }
    - { nodes-ready: { asBefore: true }, within: 60s }
    - { workloads-available: { asBefore: true }, within: 60s }
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Take a snapshot
      drill: etcd-snapshot
      with: { member: one }
    - name: No certificate runs out soon
      check:
        - { certificates-valid: { atLeast: "${{ parameters.atLeast }}" }, within: 30s }
  after: { recoveredFor: 4s, recoverWithin: 3m }
