# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: replace-member
  title: A lost etcd member is replaced by the runbook
  description: >-
    One member's data is damaged, and it crashes at every start.
    Challenges the assumption that the runbook still works as written.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=2" } }
  parameters:
    by: { type: string, default: people, description: "Who follows the runbook: people, or firedrill on a disposable cluster." }
    limit: { type: duration, default: 30m, description: When Firedrill gives up on the runbook and undoes the fault. }
    rto: { type: duration, default: 30m, description: The limit of redundancy-back. }
  objectives:
    - id: redundancy-back
      rto: ${{ parameters.rto }}
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 30m, probes: [api-read, etcd-write, api-write, api-connect], optional: true }
  probes:
    api-read: { type: api-read, every: 500ms }
    etcd-write: { type: etcd-write, every: 250ms, deadline: 2s }
  steadyState:
    - { etcd-healthy: {}, within: 30s }
    - { api-ready: {}, within: 60s }
    - { lease-held: {}, within: 60s }
  guards: { maxUnavailableMembers: 1, maxDuration: 2h }
  method:
    - name: Damage a follower's data
      drill: etcd-member-damage
    - name: Follow the runbook
      runbook: replace-member.md
      by: ${{ parameters.by }}
      limit: ${{ parameters.limit }}
      on: victims
      values:
        name: { from: machine }
        address: { from: machineAddress }
        healthy-address: { from: survivorAddress }
  after:
    recoveredFor: 5s
    recoverWithin: 5m
    expect:
      - { keyspace-intact: { maxLostPercent: 2 }, within: 60s }
