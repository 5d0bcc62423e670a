apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: webhook-outage-example
  title: Lose an admission webhook that fails closed
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 1m }]
  method:
    - name: Break it
      drill: webhook-outage
