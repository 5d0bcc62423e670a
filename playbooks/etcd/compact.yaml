# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-compact
  title: etcd's history is compacted under load
  description: >-
    Kubernetes compacts every five minutes; watchers that are behind must list again. Challenges the assumption
    that your own clients do.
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
      source: "Compaction does not stop writes; 1 s is the deadline of one request"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [etcd-watch, api-read, api-write, api-connect], optional: true }
  probes:
    etcd-watch: { type: etcd-watch, every: 200ms, deadline: 1s }
  guards: { stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Compact the history
      drill: etcd-compact
      with: { physical: true }
      hold: 3s
