apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-cluster-damage-example
  title: Damage etcd's data and put it back
spec:
  target: { type: kind, config: ha }
  guards: { allowQuorumLoss: true, allowDataLoss: true, allowApiOutage: true }
  objectives: [{ rto: 5m }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-cluster-damage
