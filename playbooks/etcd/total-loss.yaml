# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: total-loss-restore
  title: Everything is lost, and restored while people wait
  description: >-
    The whole control plane is gone for a while before anybody acts. Takes a proven snapshot, loses every member
    with its data, waits, and rebuilds. Challenges the assumption that recovery time is the time of the restore
    command.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-10]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 10s, description: How long the fault stays in. }
    rto: { type: duration, default: 5m, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      step: Lose all data and restore it
      source: "Replace with your own: how long the control plane may be gone"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      step: Lose all data and restore it
      source: "Replace with your own: the time you may run one failure from an outage"
    - id: lost-since-the-snapshot
      rpo: 60s
      step: Lose all data and restore it
      source: "Replace with your own: what is written after the last snapshot is lost, so this is the interval of your backups"
    - { id: others-back, rto: 5m, probes: [api-read, api-write, api-connect], optional: true }
  guards:
    allowQuorumLoss: true
    allowApiOutage: true
    allowDataLoss: true
    stopWhen: [{ probe: etcd-write, downFor: 6m }]
  method:
    - name: Take a snapshot
      drill: etcd-snapshot
      with: { member: follower }
    - name: Lose all data and restore it
      drill: etcd-snapshot-restore
      with: { from: Take a snapshot }
      hold: ${{ parameters.hold }}
    - name: What was in the snapshot is there
      check:
        - { etcd-healthy: {}, within: 30s }
        - { keyspace-intact: { unchanged: true }, within: 10s }
        - { etcd-writable: { under: 1s }, within: 10s }
