# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: velero-restore
  title: The Velero backup restores
  description: >-
    Restores the backup into scratch namespaces, compares them with what it lists, and deletes them.
    Challenges the assumption that Completed means that the data is in it.
  owner: platform-sre
  cadence: weekly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-9(1)]
spec:
  requires: { kubernetes: {} }
  environments: [disposable, staging, production]
  parameters:
    backup: { type: string, default: "velero://schedule/nightly", description: "velero://BACKUP, or velero://schedule/NAME for its newest." }
    namespaces: { type: string, default: "", description: "Which to restore, separated by commas. Empty: all but the cluster's own." }
    workloads: { type: string, default: idle, description: "What the copy's pods do: idle, isolated or open." }
    image: { type: string, default: "docker.io/library/busybox:1.37", description: What idle pods run. }
    velero: { type: string, default: velero, description: Velero's namespace. }
    storageClass: { type: string, default: "", description: "For the copy's claims. Empty: their own class, or the default one." }
    maxAge: { type: string, default: "", description: "An older backup fails, e.g. 2d. Empty: twice the usual interval for the newest of a series, else eight days." }
    ignore: { type: string, default: "", description: "What may be missing or empty, as the report names it, separated by commas." }
    within: { type: duration, default: 15m, description: Longest until everything is back. }
  sentinel: false
  baseline: 0s
  guards: { maxDuration: 12h }
  method:
    - name: Restore the backup
      drill: velero-restore
      with:
        from: "${{ parameters.backup }}"
        namespaces: "${{ parameters.namespaces }}"
        workloads: "${{ parameters.workloads }}"
        image: "${{ parameters.image }}"
        velero: "${{ parameters.velero }}"
        storageClass: "${{ parameters.storageClass }}"
        maxAge: "${{ parameters.maxAge }}"
        ignore: "${{ parameters.ignore }}"
        within: "${{ parameters.within }}"
  after: { recoveredFor: 1s, soak: 0s }
