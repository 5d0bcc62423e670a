apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: apiserver-kill-example
  title: Kill an API server
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 30s }]
  method:
    - name: Break it
      drill: apiserver-kill
