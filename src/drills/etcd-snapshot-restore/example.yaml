apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-snapshot-restore-example
  title: Lose everything, restore from a snapshot
spec:
  target:
    type: local
    members: 3
  guards: { allowQuorumLoss: true, allowDataLoss: true }
  objectives: [{ rto: 5m }, { rpo: 1m }]
  method:
    - name: Take a snapshot
      drill: etcd-snapshot
    - name: Break it
      drill: etcd-snapshot-restore
      with: { from: Take a snapshot }
