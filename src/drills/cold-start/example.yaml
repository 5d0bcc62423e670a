apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: cold-start-example
  title: Switch everything off, and start from cold
spec:
  target:
    type: kind
  guards:
    allowQuorumLoss: true
    allowApiOutage: true
  objectives: [{ rto: 5m }, { rpo: 0 writes }]
  method:
    - name: Switch everything off and on
      drill: cold-start
