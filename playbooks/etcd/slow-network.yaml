# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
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
    availability: { type: string, default: 99%, description: The limit of writes-go-on. }
  objectives:
    - id: writes-go-on
      availability: ${{ parameters.availability }}
      probes: [etcd-write]
      source: "200 ms of round trip are below the election timeout of 1 s, so the leader stays and every write passes within 1 s"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  guards: { stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Slow the leader's links
      drill: etcd-delay
      with: { between: leader, delay: "${{ parameters.delay }}", jitter: 20ms }
      hold: ${{ parameters.hold }}
  after:
    recoverWithin: 4m # 99 % takes 100 writes, which come slowly where measuring is gentle
