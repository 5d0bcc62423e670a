apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-member-damage-example
  title: Damage etcd's data and put it back
spec:
  target: { type: kind, config: ha }
  objectives: [{ rto: 30s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-member-damage
