# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: upgrade-rehearsal
  title: The cluster is upgraded to the next minor version
  description: >-
    Control planes, then workers, one at a time: drained, upgraded with kubeadm, let back in and looked at
    before the next. A snapshot is the way back, and a node that does not pass its gate starts it. Shows how
    long an upgrade takes and what it costs, on a disposable cluster. The new programs lie on the
    nodes; see the notes of the drill.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha-upgrade }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=2" } }
  parameters:
    version: { type: string, default: v1.34.4, description: The version to upgrade to. }
    nodes: { type: string, default: all, description: "first, control-planes or all." }
    afterwards: { type: string, default: keep, description: "keep the new version, or rollBack to rehearse the way back." }
    window: { type: duration, default: 30m, description: The change window that the whole upgrade has to fit in. }
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    rto: { type: duration, default: 5m, description: The limit of workloads-back. }
    heartbeatLoss: { type: duration, default: 2m, description: How long a node may send no heartbeat. Kubernetes marks it NotReady after 40 to 50 s. }
  objectives:
    - id: api-availability
      availability: 99%
      probes: [api-read]
      source: "Replace with your own: what your API may cost while it is upgraded, one of three at a time"
    - id: workloads-back
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: what a drain moves is back within 5 minutes"
    - id: redundancy-back
      rto: ${{ parameters.window }}
      of: redundancyRestored
      source: "Your change window. A control plane takes kubeadm 3 to 4 minutes, a worker 15 s; three and two of them 11 min 39 s on two cores"
    - { id: others-back, rto: 5m, probes: [api-write, etcd-write, api-connect], optional: true }
  accept:
    - { probe: node-leases, upTo: "${{ parameters.heartbeatLoss }}", reason: kubelets hang on an API server while its etcd is upgraded }
  probes:
    api-read: { type: api-read, deadline: 1s }
    etcd-write: { type: etcd-write, every: 100ms }
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}" }
  guards:
    allowDataLoss: true
    maxDuration: 90m
    stopWhen: [{ probe: api-read, downFor: 5m }]
  method:
    - name: Upgrade
      drill: upgrade-rehearsal
      with:
        version: ${{ parameters.version }}
        nodes: ${{ parameters.nodes }}
        afterwards: ${{ parameters.afterwards }}
      deadline: 80m
  after: { recoveredFor: 4s, recoverWithin: 6m }
