apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: api-overload-example
  title: Overload the API with requests
spec:
  target:
    type: local
    kubernetes: { nodes: 1000 }
  objectives: [{ rto: 2m }]
  method:
    - name: Break it
      drill: api-overload
