# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-leader-move
  title: Leadership of etcd is moved
  description: >-
    The polite way before working on the leader's machine. Challenges the assumption that it may be done at any
    hour.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    rto: { type: duration, default: 1s, find: rto.measurable, description: Longest interruption that passes. }
  objectives:
    - id: writes-go-on
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "MoveLeader took 104 to 106 ms when measured on two cores; 1 s is the deadline of one request"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  guards: { stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Move leadership to a follower
      drill: etcd-leader-move
      with: { to: follower }
      hold: 3s
    - name: The new leader stays
      check:
        - { etcd-leader-stable: { for: 2s } }
