apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-corrupt-member-example
  title: Corrupt one etcd member's database
spec:
  target:
    type: local
    members: 3
  objectives: [{ rto: 5s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-corrupt-member
