# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: cnpg-failover
  title: A site is lost, and CloudNativePG fails over
  description: >-
    A site is cut off without warning. The other takes over, and the old one is cloned from it afterwards.
    Challenges the assumption that a failover needs nothing from the site that is gone.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  parameters:
    from: { type: string, default: primary, description: The site that writes now. }
    to: { type: string, default: standby, description: The site that takes over. }
    by: { type: string, default: people, description: "Who follows the runbook: people, or firedrill on disposable clusters." }
    limit: { type: duration, default: 30m, description: How long a runbook may take. }
    rto: { type: duration, default: 15m, description: The limit of customers-back. }
    namespace: { type: string, default: shop, description: The database's namespace at both sites. }
    cluster: { type: string, default: db, description: The name of the Cluster at both sites. }
    allowDataLoss: { type: boolean, default: false, description: "Accept that the failover may lose real rows. Required, except on disposable clusters." }
    moveTraffic: { type: string, default: ./move-traffic, description: Your program that sends customers to the site in its argument. }
  # Replace the addresses and names from here to the objectives.
  sites:
    primary: { addresses: [192.0.2.10] }
    standby: { addresses: [198.51.100.10] }
  probes:
    customers: { type: http, url: "https://shop.example/", resolver: "127.0.0.53", every: 250ms, deadline: 2s }
    kept-connections: { type: http, url: "https://shop.example/", resolver: "127.0.0.53", connection: kept, every: 500ms, deadline: 2s }
    name-server: { type: dns, name: shop.example, server: "203.0.113.53", authoritative: true, every: 500ms }
    resolver: { type: dns, name: shop.example, server: "127.0.0.53", every: 500ms }
    rows:
      type: site-ledger
      service: ${{ parameters.namespace }}/${{ parameters.cluster }}-rw
      secret: ${{ parameters.namespace }}/db-login
      database: app
      every: 250ms
      deadline: 2s
  objectives:
    - id: customers-back
      rto: ${{ parameters.rto }}
      probes: [customers, rows]
      source: "Replace with your own: how long the service may be gone"
    - id: rows-lost
      rpo: 1m
      source: "Replace with your own: how much a failover may lose"
      probes: [rows]
  accept:
    - { probe: kept-connections, reason: a client that never reconnects stays at the old site }
    - { probe: name-server, upTo: "${{ parameters.rto }}", reason: customers-back judges what DNS does to customers }
    - { probe: resolver, upTo: "${{ parameters.rto }}", reason: customers-back judges what DNS does to customers }
  steadyState:
    - api-ready: {}
      site: primary
    - api-ready: {}
      site: standby
  guards:
    maxDuration: 2h
    allowDataLoss: ${{ parameters.allowDataLoss }}
  method:
    - name: Cut the site off
      drill: site-outage
      site: ${{ parameters.from }}
    - name: Fence every instance
      drill: site-fence
      site: ${{ parameters.from }}
      with:
        # The operator's clean shutdown would archive the open WAL file, and so rescue rows that a disaster
        # loses. So the archiver is paused, for at most 90 s, and the shutdown is made immediate.
        argv:
          - sh
          - -c
          - |
            kubectl -n "$1" exec "service/$2-rw" --pod-running-timeout=5s -c postgres -- sh -c '
              archiver=$(grep -Elsxz "postgres: .*: archiver *((last was|archiving|failed on) [^ ]+ *)?" /proc/[0-9]*/cmdline | cut -d/ -f3)
              [ -n "$archiver" ] || exit 0
              kill -STOP $archiver
              {
                for try in $(seq 180); do
                  if grep -q ^stopping "$PGDATA/postmaster.pid"; then pg_ctl stop -W -m immediate; kill -KILL $archiver; exit; fi
                  sleep 0.5
                done
                kill -CONT $archiver
              } </dev/null >/dev/null 2>&1 &'
            kubectl -n "$1" annotate "clusters.postgresql.cnpg.io/$2" --overwrite 'cnpg.io/fencedInstances=["*"]'
          - sh
          - ${{ parameters.namespace }}
          - ${{ parameters.cluster }}
        check:
          - sh
          - -ec
          - |
            kubectl -n "$1" wait "clusters.postgresql.cnpg.io/$2" --timeout=0 '--for=jsonpath={.metadata.annotations.cnpg\.io/fencedInstances}=["*"]'
            pods=$(kubectl -n "$1" get pods -l "cnpg.io/cluster=$2,cnpg.io/podRole=instance" -o name)
            for pod in $pods; do kubectl -n "$1" exec "$pod" -c postgres -- sh -c 'pg_ctl status; [ $? = 3 ]'; done
          - sh
          - ${{ parameters.namespace }}
          - ${{ parameters.cluster }}
        lift: [kubectl, --context, "${{ parameters.from }}", -n, "${{ parameters.namespace }}", annotate, "clusters.postgresql.cnpg.io/${{ parameters.cluster }}",
          cnpg.io/fencedInstances-]
    - name: Fail over
      runbook: cnpg-failover.md
      site: ${{ parameters.to }}
      becomes: writer
      by: ${{ parameters.by }}
      limit: ${{ parameters.limit }}
      on: runner
      wait: 0s
      values:
        NEW: ${{ parameters.to }}
        NAMESPACE: ${{ parameters.namespace }}
        CLUSTER: ${{ parameters.cluster }}
        MOVE_TRAFFIC: ${{ parameters.moveTraffic }}
    - name: Clone the old site again
      runbook: cnpg-rejoin.md
      site: ${{ parameters.from }}
      becomes: standby
      by: ${{ parameters.by }}
      limit: ${{ parameters.limit }}
      on: runner
      wait: 0s
      values:
        OLD: ${{ parameters.from }}
        NEW: ${{ parameters.to }}
        NAMESPACE: ${{ parameters.namespace }}
        CLUSTER: ${{ parameters.cluster }}
  after:
    recoveredFor: 5s
    recoverWithin: 5m
    soak: 3s
