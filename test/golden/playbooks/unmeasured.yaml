apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  objectives:
    - { id: back, rto: 5s }
    - { id: up, availability: 99% }
    - { id: lost, rpo: 0 writes }
  sentinel: false
  method:
    - { name: Wait, hold: 1s }
