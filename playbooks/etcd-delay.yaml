# yaml-language-server: $schema=../schema/playbook.schema.json
apiVersion: firedrill.dev/v1
kind: Playbook
metadata:
  name: etcd-delay
  title: The network between etcd members gets slow
  description: >-
    A backup saturates the link, a route goes through another region. Every commit waits for the slower path, and
    heartbeats come late. Challenges the assumption that the election timeout leaves enough room.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 8s, description: How long the fault stays in. }
    delay: { type: duration, default: 100ms, description: "How long each chunk is held, each way." }
  objectives:
    - id: writes-go-on
      availability: 99%
      probes: [etcd-write]
      source: "200 ms of round trip are below the election timeout of 1 s, so the leader stays and every write passes within 1 s"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
  probes:
    etcd-write: { type: etcd-write, every: 20ms, deadline: 1s }
    etcd-read: { type: etcd-read, every: 50ms, deadline: 1s }
    etcd-status: { type: etcd-status, every: 100ms, deadline: 1s }
  steadyState:
    - etcd-healthy: {}
      within: 10s
    - etcd-members: { healthy: all }
      within: 10s
    - etcd-consistent: {}
      within: 10s
  guards:
    stopWhen: [{ probe: etcd-write, downFor: 30s }]
  method:
    - name: Slow the leader's links
      drill: etcd-delay
      with: { between: leader, delay: "${{ parameters.delay }}", jitter: 20ms }
      hold: ${{ parameters.hold }}
    - name: Back to full speed
      undo: Slow the leader's links
  after:
    recoveredFor: 3s
    recoverWithin: 4m # 99 % takes 100 writes, which come slowly where measuring is gentle
    soak: 3s
