apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-snapshot-example
  title: Take a snapshot and prove that it restores
spec:
  target:
    type: local
    members: 3
  objectives: [{ rto: 5s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-snapshot
