apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: pod-kill-example
  title: Kill pods
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 1m }]
  method:
    - name: Kill two
      drill: pod-kill
      with: { namespace: demo, selector: app=web, pods: 2 }
      hold: 5s
