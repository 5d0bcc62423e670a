# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://grafana.com/blog/2020/04/07/how-a-production-outage-in-grafana-clouds-hosted-prometheus-service-was-caused-by-a-bad-etcd-client-setup/
# What differs: The machine is frozen instead of deleted, and clients are those of Kubernetes instead of Cortex.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: grafana-2020
  title: The etcd leader's machine freezes, and clients wait for it
  description: >-
    After Grafana Cloud's outage of 16 March 2020: the machine of an etcd leader was gone without a word. Another
    member led after 10 s, but clients went on waiting on connections that nobody answered. Freezes the leader's
    machine, whose connections stay open. Challenges the assumption that a new leader is all that clients need.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the machine stays frozen after the cluster has noticed. }
    rto: { type: duration, default: 30s, description: The limit of writes-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Field practice: another leader works within 30 s. etcd elects one in 1 to 2 s by default; the rest is clients that find it"
    - id: clients-back
      rto: 2m
      probes: [api-read, watch]
      source: "Replace with your own: how long a client may wait on a connection that is dead. Grafana's waited for 12 minutes"
    - { id: others-back, rto: 1m, probes: [api-write, api-connect], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
    customers: false
  steadyState:
    - { etcd-healthy: {}, within: 10s }
    - { api-ready: {}, within: 10s }
    - { lease-held: {}, within: 10s }
    - { nodes-ready: { asBefore: true }, within: 10s }
    - { workloads-available: { asBefore: true }, within: 30s }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 2m }] }
  method:
    - name: Freeze the machine of the etcd leader
      drill: node-offline
      with: { node: etcd-leader, how: freeze }
      hold: ${{ parameters.hold }}
      minHold: 30s
      maxDuration: ${{ parameters.undoAfter }}
  after:
    recoveredFor: 4s
    expect:
      - { etcd-healthy: {}, within: 60s }
      - { nodes-ready: { asBefore: true }, within: 2m }
      - { workloads-available: { asBefore: true }, within: 2m }
