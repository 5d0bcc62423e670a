apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: cnpg-restore-example
  title: Restore a CloudNativePG backup beside the original
spec:
  requires: { kubernetes: {} }
  method:
    - name: Restore the backup
      drill: cnpg-restore
      with: { from: "cnpg://shop/db", query: "SELECT count(*) > 0 FROM orders", prints: t }
