apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: disk-full-example
  title: Fill the disk of an etcd member
spec:
  target:
    type: kind
    config: ha-disks
  objectives: [{ rto: 30s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: disk-full
