apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: velero-restore-example
  title: Restore a Velero backup beside the original
spec:
  requires: { kubernetes: {} }
  method:
    - name: Restore the backup
      drill: velero-restore
      with: { from: "velero://schedule/nightly", namespaces: shop }
