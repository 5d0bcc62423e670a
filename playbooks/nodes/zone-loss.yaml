# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: zone-lost
  title: A zone loses power
  description: >-
    A control plane node and a worker stand in the same zone and go in the same instant. The plan lists what
    the cluster has there and nowhere else: workloads, ways in for clients, volumes. Challenges the
    assumption that three zones on paper are three zones for every workload.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=2", nodes: ">=3" } }
  parameters:
    zone: { type: string, default: topology.kubernetes.io/zone=a, find: zone.selector, description: "The zone's nodes, as a label selector." }
    namespace: { type: string, default: demo, find: workloads.namespace, description: Whose workloads are watched. }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    rto: { type: duration, default: 5m, description: The limit of rescheduled and customers-back. }
    hold: { type: hold, default: auto, description: How long the fault stays in. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: writes-back
      rto: 30s
      probes: [etcd-write]
      source: "Field practice: another leader works within 30 s. etcd elects one in 1 to 2 s by default; the rest is clients that find it"
    - id: rescheduled
      rto: ${{ parameters.rto }}
      probes: [workloads]
      source: "Field practice: node loss heals within 5 minutes. Grace period and tolerations are printed with the result"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      source: "Field practice: a member that is back catches up within minutes"
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers]
      optional: true
      source: "Replace with your own: how long requests to your application may fail"
    - { id: others-back, rto: 1m, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    workloads: { type: workload-ready, namespace: "${{ parameters.namespace }}" }
    etcd-write: { type: etcd-write, every: 100ms }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      namespace: ${{ parameters.namespace }}
      image: ${{ parameters.probeImage }}
  guards:
    maxUnavailableMembers: 1
    maxDuration: 20m
    stopWhen: [{ probe: api-read, downFor: 60s }]
  method:
    - name: Switch the zone off
      drill: node-offline
      with: { selector: "${{ parameters.zone }}", how: unplug }
      hold: ${{ parameters.hold }}
      maxDuration: ${{ parameters.undoAfter }}
    - name: Its pods run in other zones
      check:
        - workloads-available: { namespace: "${{ parameters.namespace }}", asBefore: true }
          within: 7m # by default, pods stay on a lost node for 5 minutes
  after: { recoveredFor: 4s }
