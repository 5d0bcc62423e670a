# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-nospace
  title: etcd runs full
  description: >-
    A controller in a loop writes events or secrets until the quota is reached. etcd raises NOSPACE and refuses
    every write until somebody compacts, defragments and disarms; no restart helps. Challenges the assumption that
    those on call know these steps and their order.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  target:
    type: local
    members: 3
    etcd: { quota: 16MiB }
  parameters:
    hold: { type: duration, default: 5s, description: How long the fault stays in. }
    rto: { type: duration, default: 60s, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Replace with your own; compact, defragment and disarm took 170 ms for 16 MiB when measured on two cores"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  guards: { stopWhen: [{ probe: etcd-write, downFor: 2m }] }
  method:
    - name: Fill etcd to its quota
      drill: etcd-nospace
      with: { maxFill: 64MiB }
      hold: ${{ parameters.hold }}
    - name: Make room again
      undo: Fill etcd to its quota
    - name: Takes writes again
      check:
        - { etcd-writable: { under: 1s }, within: 20s }
