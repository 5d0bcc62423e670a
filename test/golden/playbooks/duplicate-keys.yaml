apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  method:
    - name: Kill
      drill: crash
      drill: fill
      hold: 20
  method: []
