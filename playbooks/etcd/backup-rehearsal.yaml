# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: backup-rehearsal
  title: The etcd backup restores
  description: >-
    Boots the newest etcd snapshot alone on this machine, starts an API server on it and reads what is there; the
    cluster it came from notices nothing. `firedrill rehearse-backup` runs this playbook. Challenges the assumption that a backup job that ended
    well left a backup.
  owner: platform-sre
  cadence: weekly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-9(1)]
spec:
  environments: [disposable, staging, production]
  parameters:
    backup: { type: string, default: /var/backups/etcd, description: "The backup: a file, a folder whose newest snapshot is taken, s3://BUCKET/KEY, or pvc://NAMESPACE/CLAIM/PATH." }
    maxAge: { type: string, default: "", description: "An older backup fails, e.g. 2d. Empty: twice the usual interval for the newest of a series, else eight days." }
    ignore: { type: string, default: "", description: "What may be missing or empty, as the report names it, separated by commas." }
    fetch: { type: string, default: "", description: "A shell command that writes the backup $1 to standard output." }
    kit: { type: string, default: "", description: "A folder with kubeadm's eight key files, or k3s's token." }
  sentinel: false
  baseline: 0s
  method:
    - name: Restore the backup
      drill: backup-rehearsal
      with:
        from: "${{ parameters.backup }}"
        maxAge: "${{ parameters.maxAge }}"
        ignore: "${{ parameters.ignore }}"
        fetch: "${{ parameters.fetch }}"
        kit: "${{ parameters.kit }}"
  after: { recoveredFor: 1s, soak: 0s }
