# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://kccnceu19.sched.com/event/MQbb
# What differs: Your cluster lives on. A sealed copy of it is built on three new nodes.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: spotify-2018
  title: The cluster is deleted, and its backup starts elsewhere
  description: >-
    After Spotify's engineers deleted most of their production clusters by accident, twice. Rebuilds the cluster on new nodes
    from what is left then. Challenges the assumption that a backup restores where nothing of the old cluster is left.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.8.13, nist-800-53:CP-9(1)]
spec:
  environments: [disposable, staging, production]
  parameters:
    backup: { type: string, default: /var/backups/etcd, description: "The backup: a file, a folder whose newest snapshot is taken, s3://BUCKET/KEY, or pvc://NAMESPACE/CLAIM/PATH." }
    maxAge: { type: string, default: "", description: "An older backup fails, e.g. 2d. Empty: twice the usual interval for the newest of a series, else eight days." }
    ignore: { type: string, default: "", description: "What may be missing or empty, as the report names it, separated by commas." }
    fetch: { type: string, default: "", description: "A shell command that writes the backup $1 to standard output." }
    kit: { type: string, default: /var/backups/kit.tar.gz, description: "The keys and files that you keep beside the snapshot; see firedrill kit." }
    images: { type: string, default: "", description: "Image archives to load onto the nodes, separated by commas." }
    mirror: { type: string, default: "", description: A registry mirror that the nodes may reach. }
    nodeImage: { type: string, default: "", description: "Image of the nodes. Empty: kindest/node of the snapshot's release." }
    keep: { type: boolean, default: false, description: Leave the sealed copy running. }
    within: { type: duration, default: 30m, description: How long the rebuild may take. }
  guards: { maxDuration: 2h }
  sentinel: false
  baseline: 0s
  method:
    - name: Rebuild the cluster on new nodes
      drill: cluster-rebuild
      with:
        from: "${{ parameters.backup }}"
        maxAge: "${{ parameters.maxAge }}"
        ignore: "${{ parameters.ignore }}"
        fetch: "${{ parameters.fetch }}"
        kit: "${{ parameters.kit }}"
        images: "${{ parameters.images }}"
        mirror: "${{ parameters.mirror }}"
        nodeImage: "${{ parameters.nodeImage }}"
        keep: "${{ parameters.keep }}"
        within: "${{ parameters.within }}"
  after: { recoveredFor: 1s, soak: 0s }
