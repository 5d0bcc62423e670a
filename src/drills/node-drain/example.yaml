apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-drain-example
  title: Drain a node
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 2m }]
  method:
    - name: Break it
      drill: node-drain
      with: { node: one, timeout: 1m }
