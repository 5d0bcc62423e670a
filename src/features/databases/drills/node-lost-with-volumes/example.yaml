apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-lost-with-volumes-example
  title: Lose a node with its volumes
spec:
  target: { type: kind, config: ha }
  probes:
    ledger: { type: volume-ledger, every: 500ms, deadline: 2s }
  objectives: [{ rto: 5m }]
  method:
    - name: Break it
      drill: node-lost-with-volumes
      with: { fence: taint }
