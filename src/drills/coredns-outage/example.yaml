apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: coredns-outage-example
  title: Lose the cluster's DNS
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 1m }]
  method:
    - name: Break it
      drill: coredns-outage
