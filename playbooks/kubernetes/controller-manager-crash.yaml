# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: controller-manager-failover
  title: The leading controller manager dies
  description: >-
    Kills the holder of the lease kube-controller-manager. Until another takes it over, Deployments are not
    rolled out, dead nodes not noticed, endpoints not updated. Judged by a canary: what counts is work done, not
    a lease that moved. Takeover waits for the lease to run out, 15 s by default, and a retry.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { apiServers: ">=2" } }
  parameters:
    hold: { type: hold, default: auto, description: How long it stays down after the lease has moved. }
    rto: { type: duration, default: 30s, description: The limit of leader-back. }
  objectives:
    - id: leader-back
      rto: ${{ parameters.rto }}
      probes: [reconcile]
      source: "Field practice: another leader works within 30 s. The lease is 15 s and a retry comes up to 4.4 s later"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  guards: { stopWhen: [{ probe: reconcile, downFor: 2m }] }
  method:
    - name: Kill the leader and keep it down
      drill: controller-manager-failover
      hold: ${{ parameters.hold }}
  after: { recoveredFor: 4s }
