apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: controller-manager-failover-example
  title: Lose the controller manager that works
spec:
  target:
    type: local
    kubernetes: {}
  objectives: [{ rto: 30s }]
  method:
    - name: Break it
      drill: controller-manager-failover
