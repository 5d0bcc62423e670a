apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: command-example
  title: Run a command of your own
spec:
  target:
    type: local
    members: 3
  objectives: [{ rto: 5s }]
  method:
    - name: Break it
      drill: command
      with:
        argv: [touch, /tmp/firedrill-example.flag]
        undo: [rm, -f, /tmp/firedrill-example.flag]
        effect: { argv: [test, -e, /tmp/firedrill-example.flag] }
