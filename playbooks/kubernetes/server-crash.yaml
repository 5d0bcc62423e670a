# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: server-lost
  title: A control plane server crashes
  description: >-
    The server with etcd's leader loses its etcd, API server, controller manager and scheduler together, while
    its machine stays on. That is how k3s crashes, and it needs no power switch on any distribution. Shows how
    soon clients are served by the other two.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the server stays down. }
    rto: { type: duration, default: 30s, description: The limit of writes-back and api-back. }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Field practice: another leader works within 30 s. k3s and RKE2 elect one in 5 to 10 s, kubeadm in 1 to 2 s"
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write, api-connect]
      source: "Field practice: out of rotation after three failed checks some seconds apart, and a second for a client to give up on its connection"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      source: "Field practice: a member that is back catches up within minutes"
    - id: customers-served
      failedRequests: 1%
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
    customers:
      type: service
      service: ${{ parameters.service }}
      url: ${{ parameters.url }}
      image: ${{ parameters.probeImage }}
  clientPaths:
    enabled: ${{ parameters.clientPaths }}
    image: ${{ parameters.probeImage }}
  steadyState:
    - { etcd-healthy: {}, within: 30s }
    - { api-ready: {}, within: 30s }
    - { lease-held: {}, within: 30s }
    - { nodes-ready: { asBefore: true }, within: 60s }
  guards:
    maxUnavailableMembers: 1
    maxDuration: 20m
    stopWhen: [{ probe: api-read, downFor: 60s }]
  method:
    - name: Kill the server
      drill: server-lost
      hold: ${{ parameters.hold }}
      minHold: 20s
      maxDuration: ${{ parameters.undoAfter }}
    - name: The other servers work
      check:
        - { api-ready: { servers: all-but-one }, within: 30s }
        - { lease-held: {}, within: 60s }
  after:
    recoveredFor: 4s
    recoverWithin: 3m
    expect:
      - { etcd-healthy: {}, within: 60s }
      - { api-ready: {}, within: 60s }
      - { nodes-ready: { asBefore: true }, within: 2m }
