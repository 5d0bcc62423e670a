apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: server-lost-example
  title: Lose a control plane server
spec:
  target:
    type: kind
    config: ha
  objectives: [{ rto: 30s }, { rpo: 0 writes }]
  method:
    - name: Kill the server
      drill: server-lost
