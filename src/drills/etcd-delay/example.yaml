apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-delay-example
  title: Slow the network between etcd members
spec:
  target:
    type: local
    members: 3
  objectives: [{ rto: 5s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-delay
