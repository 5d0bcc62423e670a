# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: api-nospace
  title: etcd is full, and the API says so
  description: >-
    etcd reaches its quota and refuses writes. Reads and watches go on, so that dashboards stay green, while
    nothing can be created, no lease renewed, no node seen. Shows what clients of the API see until somebody
    makes room.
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
    hold: { type: duration, default: 8s, description: How long it stays full. }
    rto: { type: duration, default: 2s, find: rto.measurable, description: Longest interruption that passes. }
    writesWithin: { type: duration, default: 60s, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.writesWithin }}
      probes: [api-write]
      source: "Replace with your own; compact, defragment and disarm take well under a second for 32 MiB"
    - id: reads-never-gone
      rto: ${{ parameters.rto }}
      probes: [api-read]
      source: "Reads need no space"
    - { id: others-back, rto: 2m, probes: [watch, api-connect], optional: true }
  probes:
    api-read: { type: api-read, every: 50ms, deadline: 1s }
    etcd-write: false
  steadyState:
    - { etcd-healthy: {}, within: 30s }
    - { etcd-members: { healthy: all }, within: 30s }
    - { etcd-consistent: {}, within: 30s }
    - { api-ready: {}, within: 60s }
    - { workloads-available: { asBefore: true }, within: 60s }
  guards: { stopWhen: [{ probe: api-write, downFor: 2m }] }
  method:
    - name: Fill etcd to its quota
      drill: etcd-nospace
      with: { maxFill: 128MiB }
      hold: ${{ parameters.hold }}
  after:
    expect:
      - { lease-held: {}, within: 60s }
      - { workloads-available: { asBefore: true }, within: 60s }
