# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-snapshot
  title: A snapshot is taken and proven
  description: >-
    A backup that was never restored is a hope. Takes a snapshot while clients work, restores it into a temporary
    member, and reads it. Challenges the assumption that the backup job's exit code says anything about the
    backup.
  owner: platform-sre
  cadence: weekly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-9(1)]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    rto: { type: duration, default: 1s, find: rto.measurable, description: Longest interruption that passes. }
  objectives:
    - id: writes-go-on
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "A snapshot is read from one member while it serves; 1 s is the deadline of one request"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  guards: { stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Take a snapshot
      drill: etcd-snapshot
      with: { member: follower }
    - name: It is fresh
      check:
        - { snapshot-fresh: { from: Take a snapshot, maxAge: 2m } }
