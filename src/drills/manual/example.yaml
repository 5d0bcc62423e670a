apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: manual-example
  title: Have a person do something
spec:
  target:
    type: local
    members: 3
  method:
    - name: Break it
      drill: manual
      with: { prompt: "Find the runbook, then answer with where it is." }
