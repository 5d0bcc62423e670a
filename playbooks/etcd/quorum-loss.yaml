# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-quorum-loss
  title: etcd loses its quorum
  description: >-
    Two of three control-plane machines share a rack, a hypervisor or a mistake. With the majority gone etcd
    neither writes nor reads through quorum, and the API servers with it. Challenges the assumption that the
    cluster comes back by itself, quickly and whole, as soon as the machines do.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 8s, description: How long the fault stays in. }
    rto: { type: duration, default: 30s, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Replace with your own. After both members started again, first writes were measured 0.6 to 1.5 s later"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  guards:
    allowQuorumLoss: true
    allowApiOutage: true
    stopWhen: [{ probe: etcd-write, downFor: 60s }]
  method:
    - name: Take the majority down
      drill: etcd-quorum-loss
      with: { how: kill }
      hold: ${{ parameters.hold }}
