apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: rolling-restart-example
  title: Restart workloads
spec:
  target: { type: kind, config: application }
  objectives: [{ failedRequests: 0, probes: [customers] }]
  method:
    - name: Restart every workload
      drill: rolling-restart
      with: { workloads: all }
