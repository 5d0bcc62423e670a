apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-quorum-loss-example
  title: Lose etcd's quorum
spec:
  target:
    type: local
    members: 3
  guards: { allowQuorumLoss: true }
  objectives: [{ rto: 30s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-quorum-loss
