# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: restore-snapshot
  title: etcd is restored from a snapshot by the runbook
  description: >-
    The data of every member is damaged, and only a snapshot is left.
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
    rto: { type: duration, default: 30m, description: The limit of api-back. }
  objectives:
    - id: api-back
      rto: ${{ parameters.rto }}
      step: Damage the data of every member
      source: "Replace with your own: how long the control plane may be gone"
    - id: writes-lost
      rpo: 2m
      step: Damage the data of every member
      source: "Replace with your own"
  probes:
    api-read: { type: api-read, every: 500ms }
    etcd-write: { type: etcd-write, every: 250ms, deadline: 2s }
  steadyState:
    - { etcd-healthy: {}, within: 30s }
    - { api-ready: {}, within: 60s }
    - { lease-held: {}, within: 60s }
  guards: { allowQuorumLoss: true, allowDataLoss: true, allowApiOutage: true, maxDuration: 2h }
  method:
    - name: Take a snapshot
      drill: etcd-snapshot
    - name: Damage the data of every member
      drill: etcd-cluster-damage
      with: { members: all, snapshot: Take a snapshot }
    - name: Follow the runbook
      runbook: restore-snapshot.md
      by: ${{ parameters.by }}
      limit: ${{ parameters.limit }}
      on: members
      values:
        name: { from: machine }
        address: { from: machineAddress }
        initial-cluster: { from: initialCluster }
        snapshot: { from: snapshot }
  after:
    recoveredFor: 5s
    recoverWithin: 5m
    expect:
      - { keyspace-intact: { maxLostPercent: 2 }, within: 60s }
