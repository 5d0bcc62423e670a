apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: etcd-nospace-example
  title: Fill etcd to its quota
spec:
  target:
    type: local
    members: 3
    etcd: { quota: 16MiB }
  objectives: [{ rto: 1m }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: etcd-nospace
