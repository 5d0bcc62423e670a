apiVersion: firedrill.dev/v1
kind: Playbook
metadata: { name: p, title: P }
spec:
  method:
    - { name: Kill, drill: crash, unknown: 1 }
