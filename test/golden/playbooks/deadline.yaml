apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  method:
    - name: Kill
      drill: crash
      hold: 1m
      deadline: 30s
