apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: p
  title: Leader: dies
spec:
  method:
    - { name: Kill, drill: crash }
