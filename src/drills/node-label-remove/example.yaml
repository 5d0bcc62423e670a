apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-label-remove-example
  title: Remove a label from nodes
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 5s }]
  method:
    - name: Break it
      drill: node-label-remove
      with: { label: kubernetes.io/hostname }
