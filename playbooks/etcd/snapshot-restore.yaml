# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-snapshot-restore
  title: etcd is rebuilt from a snapshot
  description: >-
    A bad upgrade, a deleted volume, ransomware: no member has its data any more. The cluster is rebuilt from the
    last snapshot, with its revision raised so that watch caches notice. Challenges the assumption that the
    restore works, and that it is known how much is lost.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-10]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 0s, description: How long the fault stays in. }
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
