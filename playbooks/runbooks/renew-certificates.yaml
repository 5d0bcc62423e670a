# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: renew-certificates
  title: An expired certificate is renewed by the runbook
  description: >-
    One API server presents an expired certificate, and clients refuse it.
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
    - name: Let an API server's certificate expire
      drill: certificate-expiry
      with: { renew: false }
    - name: Follow the runbook
      runbook: renew-certificates.md
      by: ${{ parameters.by }}
      limit: ${{ parameters.limit }}
      on: victims
      values:
        address: { from: machineAddress }
  after: { recoveredFor: 5s, recoverWithin: 5m }
