apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-force-new-cluster-example
  title: Survive with one member, grow again
spec:
  target:
    type: local
    members: 3
  guards: { allowQuorumLoss: true, allowDataLoss: true }
  objectives: [{ rto: 5m }, { rpo: 1s }]
  method:
    - name: Break it
      drill: etcd-force-new-cluster
