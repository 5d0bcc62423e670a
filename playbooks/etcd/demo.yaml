# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: demo
  title: Crash the leader, verify a snapshot, lose everything, restore
  description: >-
    Shows what Firedrill does, on a disposable cluster: kills the leader and brings it back, takes a snapshot and
    verifies it, destroys all data, and restores it. Challenges the assumption that a recovery plan works because it
    is written down.
  owner: platform-sre
  cadence: monthly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  target:
    type: local
    members: 3
  parameters:
    rto: { type: duration, default: 5s, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      step: Kill the leader and keep it down
      source: "etcd tuning guide: a new leader within 1 to 2 s (election timeout 1 s, randomised); 5 s allow for one split vote"
    - id: restored
      rto: 60s
      probes: [etcd-write]
      step: Destroy all data and restore it
      source: "Replace with your own; a small database restores in seconds"
    - id: lost-since-the-snapshot
      rpo: 30s
      step: Destroy all data and restore it
      source: "What is written after the snapshot is lost: here, what the proof of the snapshot takes"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    etcd-status: { type: etcd-status, every: 100ms, deadline: 1s }
  guards:
    allowQuorumLoss: true
    allowApiOutage: true
    allowDataLoss: true
    stopWhen: [{ probe: etcd-write, downFor: 60s }]
  baseline: 1s
  method:
    - name: Kill the leader and keep it down
      drill: etcd-member-crash
      with: { member: leader }
    - name: Bring it back
      undo: Kill the leader and keep it down
    - name: Everybody is there again
      check:
        - { etcd-members: { healthy: all, voting: 3 }, within: 20s }
    - name: Take a snapshot
      drill: etcd-snapshot
      with: { member: follower }
    - name: Destroy all data and restore it
      drill: etcd-snapshot-restore
      with: { from: Take a snapshot }
  # Shorter than the defaults, because someone is watching.
  after: { recoveredFor: 2s, soak: 1s }
