# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-member-crash
  title: A follower of etcd dies
  description: >-
    Machines lose power and kernels panic; two times out of three the victim follows. Nobody elects and clients of
    the other members should see nothing. Challenges the assumption that clients have more than one endpoint and
    use it.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    rto: { type: duration, default: 1s, find: rto.measurable, description: Longest interruption that passes. }
  objectives:
    - id: writes-go-on
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "No election is needed when a follower dies; 1 s is the deadline of one request"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Kill a follower and keep it down
      drill: etcd-member-crash
      with: { member: follower }
      hold: ${{ parameters.hold }}
