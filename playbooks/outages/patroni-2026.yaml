# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://postgresqlblog.com/posts/2026-01-05_Case-Study--How-a-7-Second-Disk-Latency-Caused-a-Database-Outage--Patroni---etcd--a1169f328616.html
# What differs: The disks hang once instead of for two minutes on and off, and a lease stands in for Patroni's lock.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: patroni-2026
  title: Two of three etcd disks hang at once
  description: >-
    After a database outage in which two etcd members shared a hypervisor, and their syncs took 5 to 15 s. Patroni could
    not renew its lock, and demoted the primary. Challenges the assumption that locks outlast a pause of shared storage.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha-disks }
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 15s, description: How long the writes hang. }
    within: { type: duration, default: 30s, description: How long the clients of etcd can do without it. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.within }}
      probes: [etcd-write]
      source: "Replace with your own: Patroni's lock lasts 30 s by default, and it gives up on etcd after 10 s"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
  guards:
    allowQuorumLoss: true
    allowApiOutage: true
    stopWhen: [{ probe: etcd-write, downFor: 1m }]
  method:
    - name: Stall the disk
      drill: disk-stall
      with: { member: majority }
      hold: ${{ parameters.hold }}
  after: { recoveredFor: 4s, recoverWithin: 4m }
