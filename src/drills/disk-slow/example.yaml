apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: disk-slow-example
  title: Slow a disk
spec:
  target:
    type: kind
    config: ha-disks
  objectives: [{ rto: 1m }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: disk-slow
      hold: 20s
