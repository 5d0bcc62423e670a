apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: container-kill-example
  title: Kill a container
spec:
  target: { type: kind, config: ci-small }
  objectives: [{ rto: 1m }]
  method:
    - name: Kill one
      drill: container-kill
      with: { namespace: demo, selector: app=web }
      hold: 5s
