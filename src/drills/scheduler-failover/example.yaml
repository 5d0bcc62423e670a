apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: scheduler-failover-example
  title: Lose the scheduler that works
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 30s }]
  method:
    - name: Break it
      drill: scheduler-failover
