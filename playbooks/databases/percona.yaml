# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: percona
  title: Percona for PostgreSQL loses its primary
  description: >-
    The primary goes while numbered rows are written. Shows how soon writes are back, which acknowledged rows are lost,
    whether two primaries ever ran, and when the replicas have caught up.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: {} }
  parameters:
    namespace: { type: string, default: default, description: The database's namespace. }
    cluster: { type: string, default: cluster1, description: "Name of the PerconaPGCluster." }
    how: { type: string, default: pod, description: "What the primary loses: pod, network or node." }
    hold: { type: hold, default: auto, description: How long the fault lasts. }
    rto: { type: duration, default: 1m, description: Longest time without writes. }
    rpo: { type: string, default: 0 writes, description: "What may be lost: a number of writes, or a time." }
    allowDataLoss: { type: boolean, default: false, description: "Accept that the failover may lose real rows. Required, except on disposable clusters." }
    undoAfter: { type: string, default: auto, description: "The longest that the fault may last, such as 5m; keep it within your auto-repair's delay." }
  objectives:
    - id: writes-back
      rto: "${{ parameters.rto }}"
      probes: [database]
      source: Replace with your own
    - id: rows-kept
      rpo: "${{ parameters.rpo }}"
      probes: [database]
      source: Replace with your own
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    database:
      type: postgres-ledger
      service: "${{ parameters.namespace }}/${{ parameters.cluster }}-pgbouncer"
      secret: "${{ parameters.namespace }}/${{ parameters.cluster }}-pguser-${{ parameters.cluster }}"
      database: "${{ parameters.cluster }}"
      every: 250ms
      deadline: 2s
  steadyState:
    - replicas-caught-up:
        namespace: "${{ parameters.namespace }}"
        selector: "postgres-operator.crunchydata.com/cluster=${{ parameters.cluster }},postgres-operator.crunchydata.com/data=postgres"
        container: database
      within: 30s
  guards: { maxDuration: 20m, allowDataLoss: "${{ parameters.allowDataLoss }}" }
  method:
    - name: Take the primary away
      drill: primary-lost
      with:
        namespace: "${{ parameters.namespace }}"
        selector: "postgres-operator.crunchydata.com/cluster=${{ parameters.cluster }},postgres-operator.crunchydata.com/data=postgres"
        container: database
        how: "${{ parameters.how }}"
      hold: "${{ parameters.hold }}"
      minHold: 1m
      maxDuration: ${{ parameters.undoAfter }}
    - name: Let the old primary come back
      undo: Take the primary away
    - name: The replicas catch up
      check:
        - replicas-caught-up:
            namespace: "${{ parameters.namespace }}"
            selector: "postgres-operator.crunchydata.com/cluster=${{ parameters.cluster }},postgres-operator.crunchydata.com/data=postgres"
            container: database
          within: 5m
  after:
    recoveredFor: 4s
    recoverWithin: 5m
    expect:
      - single-primary:
          namespace: "${{ parameters.namespace }}"
          selector: "postgres-operator.crunchydata.com/cluster=${{ parameters.cluster }},postgres-operator.crunchydata.com/data=postgres"
          container: database
        within: 30s
