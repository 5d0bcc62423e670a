# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: command
  title: A step of your own, with its undo and its check
  description: >-
    A pattern to copy: a program that does something no drill covers, the program that takes it back, and the one
    that looks whether it worked. Here a flag file stands for a maintenance page. Challenges the assumption that
    your own switch can be thrown, and thrown back, while etcd serves.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: local }
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: duration, default: 5s, description: How long the fault stays in. }
    flag: { type: string, default: /tmp/firedrill-maintenance.flag, description: The file that stands for the maintenance page. }
    rto: { type: duration, default: 1s, find: rto.measurable, description: Longest interruption that passes. }
  objectives:
    - id: writes-go-on
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "The flag has nothing to do with etcd, so nothing may stop"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  steadyState:
    - { etcd-healthy: {}, within: 10s }
    - { etcd-members: { healthy: all }, within: 10s }
    - { etcd-consistent: {}, within: 10s }
  guards: { stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Put the maintenance page up
      drill: command
      with:
        argv: [touch, "${{ parameters.flag }}"]
        undo: [rm, -f, "${{ parameters.flag }}"]
        effect: { argv: [test, -e, "${{ parameters.flag }}"], exitCode: 0 }
        timeout: 10s
      hold: ${{ parameters.hold }}
