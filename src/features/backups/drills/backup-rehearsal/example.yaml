apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: backup-rehearsal-example
  title: Rehearse a backup
spec:
  target:
    type: local
    members: 1
  method:
    - name: Restore last night's backup
      drill: backup-rehearsal
      with: { from: /var/backups/etcd }
