apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-member-replace-example
  title: Replace an etcd member that lost its disk
spec:
  target:
    type: local
    members: 3
  objectives: [{ rto: 5s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-member-replace
