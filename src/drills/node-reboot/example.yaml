apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-reboot-example
  title: Reboot a node
spec:
  target: { type: kind, config: ci-small }
  objectives: [{ rto: 5m }]
  method:
    - name: Reboot a worker
      drill: node-reboot
