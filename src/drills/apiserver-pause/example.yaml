apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: apiserver-pause-example
  title: Freeze an API server
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 30s }]
  method:
    - name: Break it
      drill: apiserver-pause
