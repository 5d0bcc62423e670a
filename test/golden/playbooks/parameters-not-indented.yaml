apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  steadyState:
    - etcd-members:
      healthy: all
      voting: 3
  method:
    - { name: Kill, drill: crash }
