# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: lost-quorum
  title: A lost quorum is recovered by the runbook
  description: >-
    The data of most members is damaged, so the cluster has to grow again from a survivor.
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
      source: "Replace with your own: how long the control plane may be gone"
    - id: writes-lost
      rpo: 2m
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
    - name: Damage the data of most members
      drill: etcd-cluster-damage
    - name: Follow the runbook
      runbook: lost-quorum.md
      by: ${{ parameters.by }}
      limit: ${{ parameters.limit }}
      on: survivor
      steps:
        Stop etcd and the API servers: { on: members }
        Join the other members: { on: victims }
        Start the API servers: { on: control-planes }
      values:
        name: { from: machine }
        address: { from: machineAddress }
        healthy-address: { from: survivorAddress }
  after:
    recoveredFor: 5s
    recoverWithin: 5m
    expect:
      - { keyspace-intact: { maxLostPercent: 2 }, within: 60s }
