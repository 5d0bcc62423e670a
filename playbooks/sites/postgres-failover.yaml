# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: postgres-failover
  title: A site is lost, and PostgreSQL fails over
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
    pod: { type: string, default: db-0, description: The database's pod at both sites. }
    peer: { type: string, default: "postgresql://replicator@db-peer", description: "How each site reaches the other's database, without a password." }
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
      service: ${{ parameters.namespace }}/db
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
  # The runbooks' needs, checked before anything stops. Bitnami's image would delete the fence when it starts.
  steadyState:
    - site: primary
      command:
        argv: [kubectl, -n, "${{ parameters.namespace }}", exec, "${{ parameters.pod }}", --,
          sh, -ec, 'psql -U postgres -wc SELECT; test ! -e /opt/bitnami; cd "${PGDATA:?}"; test "$(stat -c %d .)" = "$(stat -c %d ..)"']
    - site: standby
      command:
        argv: [kubectl, -n, "${{ parameters.namespace }}", exec, "${{ parameters.pod }}", --,
          sh, -ec, 'psql -U postgres -wc SELECT; test ! -e /opt/bitnami; cd "${PGDATA:?}"; test "$(stat -c %d .)" = "$(stat -c %d ..)"']
    - site: ${{ parameters.from }}
      command:
        expects: the writer's pod can log in to "peer" for replication, with PGPASSWORD or a password file that PostgreSQL's user owns
        argv:
          - kubectl
          - --namespace=${{ parameters.namespace }}
          - exec
          - ${{ parameters.pod }}
          - --
          - sh
          - -ec
          - |
            if [ -e "$PGDATA/standby.signal" ]; then exit 0; fi
            owner=$(stat -c %u "$PGDATA")
            export PGPASSFILE="${PGPASSFILE:-$(getent passwd "$owner" | cut -d: -f6)/.pgpass}"
            [ "$(stat -Lc %u "$PGPASSFILE")" = "$owner" ] || PGPASSFILE=/nonexistent
            case $1 in
              *://*\?*) peer="$1&replication=true&dbname=replication" ;;
              *://*) peer="$1?replication=true&dbname=replication" ;;
              *) peer="$1 replication=true dbname=replication" ;;
            esac
            PGCONNECT_TIMEOUT=10 psql -Xwc IDENTIFY_SYSTEM "$peer"
          - sh
          - ${{ parameters.peer }}
  guards:
    maxDuration: 2h
    allowDataLoss: ${{ parameters.allowDataLoss }}
  method:
    - name: Cut the site off
      drill: site-outage
      site: ${{ parameters.from }}
    - name: Restart the old primary as a standby
      drill: site-fence
      site: ${{ parameters.from }}
      with:
        # When its checkpointer dies, PostgreSQL ends all sessions and starts again inside the running
        # container. So Kubernetes adds no back-off, and the open WAL file is not archived.
        argv:
          - kubectl
          - --namespace=${{ parameters.namespace }}
          - exec
          - ${{ parameters.pod }}
          - --
          - sh
          - -ec
          - |
            cd "${PGDATA:?}"
            touch standby.signal
            sync standby.signal .
            pid=$(psql -U postgres -XAtwc "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'") || pid=
            kill -QUIT "${pid:-$(head -n 1 postmaster.pid)}"
        # The startup process runs only once all sessions have ended, long before a large database answers.
        check:
          - kubectl
          - --namespace=${{ parameters.namespace }}
          - exec
          - ${{ parameters.pod }}
          - --
          - sh
          - -ec
          - |
            test -e "$PGDATA/standby.signal"
            if answer=$(psql -U postgres -XAtwc 'SELECT pg_is_in_recovery()'); then
              test "$answer" = t
            else
              cat /proc/[0-9]*/cmdline | tr '\0' '\n' | grep -Eqx 'postgres: (.*: )?startup *(recovering [0-9A-F]+ *)?'
            fi
        lift: [kubectl, --context, "${{ parameters.from }}", -n, "${{ parameters.namespace }}", exec, "${{ parameters.pod }}", --,
          psql, -U, postgres, -c, SELECT pg_promote()]
    - name: Fail over
      runbook: postgres-failover.md
      site: ${{ parameters.to }}
      becomes: writer
      by: ${{ parameters.by }}
      limit: ${{ parameters.limit }}
      on: runner
      wait: 0s
      values:
        NEW: ${{ parameters.to }}
        NAMESPACE: ${{ parameters.namespace }}
        POD: ${{ parameters.pod }}
        MOVE_TRAFFIC: ${{ parameters.moveTraffic }}
    - name: Clone the old site again
      runbook: postgres-rejoin.md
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
        POD: ${{ parameters.pod }}
        PEER: ${{ parameters.peer }}
  after:
    recoveredFor: 5s
    recoverWithin: 5m
    soak: 3s
