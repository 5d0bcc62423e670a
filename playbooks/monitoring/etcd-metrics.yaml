# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: metrics-after-crash
  title: etcd's disks keep up while a member is down
  description: >-
    With a member down the others carry its load, and whoever comes back catches up from them. Challenges the assumption
    that disks which are quick enough on a quiet day are so during an outage. Judged by etcd's own metrics, from what was
    counted in the drill.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the member stays down. }
    fsync: { type: string, default: 10ms, description: Highest p99 of writing to etcd's log. }
    commit: { type: string, default: 25ms, description: Highest p99 of writing to etcd's database. }
    stop: { type: string, default: 2s, description: The p99 of writing to etcd's log that ends the drill. }
    rto: { type: duration, default: 1s, find: rto.measurable, description: Longest interruption that passes. }
  objectives:
    - id: writes-go-on
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "No election is needed when a follower dies; 1 s is the deadline of one request"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  guards:
    stopWhen:
      - { probe: etcd-write, downFor: 30s }
      - metric: { use: etcd-wal-fsync, above: "${{ parameters.stop }}", over: 30s }
  method:
    - name: Kill a follower and keep it down
      drill: etcd-member-crash
      with: { member: follower }
      hold: ${{ parameters.hold }}
      minHold: 10s
  after:
    expect:
      - { metric: { use: etcd-wal-fsync, below: "${{ parameters.fsync }}" } }
      - { metric: { use: etcd-backend-commit, below: "${{ parameters.commit }}" } }
