apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-member-stop-example
  title: Stop an etcd member gracefully
spec:
  target:
    type: local
    members: 3
  objectives: [{ rto: 5s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-member-stop
