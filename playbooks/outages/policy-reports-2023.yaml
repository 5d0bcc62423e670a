# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://github.com/kyverno/kyverno/issues/8974
# What differs: Firedrill's own keys fill etcd within seconds, up to a quota of 32 MiB instead of 8 GiB.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: policy-reports-2023
  title: A policy engine's reports fill etcd
  description: >-
    After a cluster of 2023 in which 1.6 million reports of a policy engine had piled up since summer. etcd passed
    its quota and refused every write, deleting the reports included. Fills etcd, and makes room again. Challenges
    the assumption that somebody watches how much each kind of object takes.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=1" } }
  target:
    type: local
    members: 3
    etcd: { quota: 32MiB }
    kubernetes: {}
  parameters:
    hold: { type: duration, default: 10s, description: How long etcd stays full. Give your alerts time to fire. }
    rto: { type: duration, default: 2s, find: rto.measurable, description: Longest interruption that passes. }
    writesWithin: { type: duration, default: 10m, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.writesWithin }}
      probes: [api-write]
      source: "Replace with your own: how long nothing can be created, and no lease renewed"
    - id: reads-never-gone
      rto: ${{ parameters.rto }}
      probes: [api-read]
      source: "Reads need no space"
    - { id: others-back, rto: 10m, probes: [scheduling, api-connect], optional: true }
  probes:
    api-read: { type: api-read, every: 100ms, deadline: 1s }
    etcd-write: false
  steadyState:
    - { etcd-healthy: {}, within: 30s }
    - { etcd-members: { healthy: all }, within: 30s }
    - { etcd-consistent: {}, within: 30s }
    - { api-ready: {}, within: 60s }
    - { nodes-ready: { asBefore: true }, within: 60s }
  guards: { stopWhen: [{ probe: api-write, downFor: 5m }] }
  method:
    - name: Fill etcd to its quota
      drill: etcd-nospace
      with: { maxFill: 128MiB }
      hold: ${{ parameters.hold }}
  after:
    expect:
      - { lease-held: {}, within: 60s }
      - { nodes-ready: { asBefore: true }, within: 60s }
