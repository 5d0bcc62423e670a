# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: control-plane-restore
  title: The whole control plane is restored from a snapshot
  description: >-
    All of etcd is lost under a running control plane, and rebuilt from a snapshot in the documented order: stop
    what uses it, restore with the revision raised, start etcd, then the API servers, then the controllers. A
    control plane that answers is not yet one that works: every watch cache is proved to agree with etcd.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-10]
spec:
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=1" } }
  parameters:
    hold: { type: duration, default: 5s, description: How long everything stays lost before the restore begins. }
    controlPlane: { type: string, default: stop, description: "stop: the documented order; leave: API servers run on over it." }
    bumpRevision: { type: int, default: 1000000000, description: "Added to the revision; 0, together with controlPlane: leave, shows what happens without." }
    rto: { type: duration, default: 5m, description: The limit of api-back. }
    failedRequests: { type: string, default: 10%, description: "The limit of customers-served. An application that goes down with the API loses far more." }
    service: { type: string, default: "", description: "The Service to ask, as NAMESPACE/NAME, or none. Empty: Firedrill finds some." }
    url: { type: string, default: "", description: "An address to ask instead, as a pod reaches it." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    clientPaths: { type: boolean, default: true, description: "Whether pods check their tokens, Service routes and DNS." }
  objectives:
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write, api-connect]
      step: Lose all data and restore it
      source: "Replace with your own: how long the control plane may be gone"
    - id: caches-agree
      rto: 5m
      of: dataVerified
      step: Lose all data and restore it
      source: "Until every watch cache agrees with etcd, controllers work on phantoms"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      step: Lose all data and restore it
      source: "Replace with your own"
    - id: lost-since-the-snapshot
      rpo: 60s
      step: Lose all data and restore it
      source: "Replace with your own: what is written after the last snapshot is lost, so this is the interval of your backups"
    - id: customers-served
      failedRequests: ${{ parameters.failedRequests }}
      probes: [customers]
      optional: true
      source: "Replace with your own: the share of requests that may fail"
    - { id: others-back, rto: 5m, probes: [cached-read, watch, etcd-write, reconcile, scheduling], optional: true }
  probes:
    cached-read: { type: api-read, cached: true, through: servers, every: 200ms, deadline: 1s }
    etcd-write: { type: etcd-write, every: 50ms }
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
    - { etcd-members: { healthy: all }, within: 30s }
    - { etcd-consistent: {}, within: 30s }
    - { api-ready: {}, within: 60s }
    - { nodes-ready: { asBefore: true }, within: 60s }
    - { workloads-available: { asBefore: true }, within: 60s }
  guards:
    allowQuorumLoss: true
    allowDataLoss: true
    allowApiOutage: true
    stopWhen: [{ probe: api-read, downFor: 6m }]
  method:
    - name: Take a snapshot
      drill: etcd-snapshot
      with: { member: follower }
    - name: Lose all data and restore it
      drill: etcd-snapshot-restore
      with:
        from: Take a snapshot
        controlPlane: ${{ parameters.controlPlane }}
        bumpRevision: ${{ parameters.bumpRevision }}
      hold: ${{ parameters.hold }}
    - name: The restored control plane works
      check:
        - { etcd-healthy: {}, within: 30s }
        - { api-ready: {}, within: 60s }
        - { watch-fresh: {}, within: 30s }
        - { lease-held: {}, within: 60s }
        - { pod-schedulable: {}, within: 60s }
  after:
    expect:
      - { watch-fresh: {}, within: 20s }
      - { nodes-ready: { asBefore: true }, within: 60s }
      - { workloads-available: { asBefore: true }, within: 60s }
