# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: database-restore
  title: The database backup restores
  description: >-
    Restores a PostgreSQL backup on this machine and queries it. The database that it came from notices nothing.
  owner: platform-sre
  cadence: weekly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-9(1)]
spec:
  environments: [disposable, staging, production]
  parameters:
    backup: { type: string, default: "pgbackrest://main", description: "dump:///PATH, pgbackrest://STANZA or command:///PROGRAM." }
    database: { type: string, default: "", description: "Where the query runs, and whose dumps are taken from a folder of several." }
    user: { type: string, default: postgres, description: The superuser in the backup. }
    query: { type: string, default: "", description: SQL that must succeed in the copy. }
    prints: { type: string, default: "", description: "What it must answer. Empty: anything." }
    maxAge: { type: string, default: "", description: "An older backup fails, e.g. 2d. Empty: twice the usual interval for the newest of a series, else eight days." }
    ignore: { type: string, default: "", description: "What may be missing or empty, as the report names it, separated by commas." }
    fetch: { type: string, default: "", description: "A shell command that writes the backup $1 to standard output." }
    against: { type: string, default: "", description: "The live original, as psql takes it, without a password." }
    within: { type: duration, default: 15m, description: Longest until everything is back. }
  sentinel: false
  baseline: 0s
  guards: { maxDuration: 12h }
  method:
    - name: Restore the backup
      drill: database-restore
      with:
        from: "${{ parameters.backup }}"
        database: "${{ parameters.database }}"
        user: "${{ parameters.user }}"
        query: "${{ parameters.query }}"
        prints: "${{ parameters.prints }}"
        maxAge: "${{ parameters.maxAge }}"
        ignore: "${{ parameters.ignore }}"
        fetch: "${{ parameters.fetch }}"
        against: "${{ parameters.against }}"
        within: "${{ parameters.within }}"
  after: { recoveredFor: 1s, soak: 0s }
