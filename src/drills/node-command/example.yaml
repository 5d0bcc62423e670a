apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: node-command-example
  title: Run a command of your own on nodes
spec:
  target: { type: kind, config: ci-small }
  objectives: [{ rto: 5s }]
  method:
    - name: Break it
      drill: node-command
      with:
        argv: [touch, /run/maintenance]
        undo: [rm, -f, /run/maintenance]
        effect: { argv: [test, -e, /run/maintenance] }
