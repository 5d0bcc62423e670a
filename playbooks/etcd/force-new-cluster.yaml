# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-force-new-cluster
  title: Only one etcd member survives
  description: >-
    Two machines are gone for good and the last snapshot is old. The survivor has nearly everything: it becomes a
    cluster of one and grows again. Challenges the assumption that losing the majority means going back to the
    backup.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 5s, description: How long the fault stays in. }
    rto: { type: duration, default: 5m, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Replace with your own. A lone survivor was measured writable 1.5 to 1.8 s after it started with --force-new-cluster"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - id: little-lost
      rpo: 1s
      source: "The leader knows best what was acknowledged. With survivor: follower, the last writes may be missing, as on a bad day"
    - { id: others-back, rto: 5m, probes: [api-read, api-write, api-connect], optional: true }
  guards:
    allowQuorumLoss: true
    allowApiOutage: true
    allowDataLoss: true
    stopWhen: [{ probe: etcd-write, downFor: 6m }]
  method:
    - name: Lose all but one, and grow again
      drill: etcd-force-new-cluster
      with: { survivor: leader }
      hold: ${{ parameters.hold }}
    - name: Three members vote again
      check:
        - { etcd-members: { healthy: all, learners: 0 }, within: 30s }
