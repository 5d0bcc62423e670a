apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-offline-example
  title: Lose a node
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 5m }]
  method:
    - name: Break it
      drill: node-offline
      with: { node: one }
