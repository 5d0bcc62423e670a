# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: cnpg-restore
  title: The CloudNativePG backup restores
  description: >-
    Has the operator recover one instance beside the original, queries it, and deletes it.
  owner: platform-sre
  cadence: weekly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-9(1)]
spec:
  requires: { kubernetes: {} }
  environments: [disposable, staging, production]
  parameters:
    backup: { type: string, default: "cnpg://default/db", description: "cnpg://NAMESPACE/CLUSTER." }
    query: { type: string, default: "", description: SQL that must succeed in the copy. }
    prints: { type: string, default: "", description: "What it must answer. Empty: anything." }
    maxAge: { type: string, default: "", description: "An older backup fails, e.g. 2d. Empty: twice the usual interval for the newest of a series, else eight days." }
    ignore: { type: string, default: "", description: "What may be missing or empty, as the report names it, separated by commas." }
    within: { type: duration, default: 15m, description: Longest until everything is back. }
  sentinel: false
  baseline: 0s
  guards: { maxDuration: 12h }
  method:
    - name: Restore the backup
      drill: cnpg-restore
      with:
        from: "${{ parameters.backup }}"
        query: "${{ parameters.query }}"
        prints: "${{ parameters.prints }}"
        maxAge: "${{ parameters.maxAge }}"
        ignore: "${{ parameters.ignore }}"
        within: "${{ parameters.within }}"
  after: { recoveredFor: 1s, soak: 0s }
