apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-partition-example
  title: Cut etcd members off from each other
spec:
  target:
    type: local
    members: 3
  objectives: [{ rto: 30s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-partition
