apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: database-restore-example
  title: Restore a PostgreSQL backup
spec:
  method:
    - name: Restore the backup
      drill: database-restore
      with: { from: "pgbackrest://shop", query: "SELECT count(*) > 0 FROM orders", prints: t }
