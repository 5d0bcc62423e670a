apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: pod-eviction-example
  title: Evict pods one at a time
spec:
  target: { type: kind, config: application }
  objectives: [{ failedRequests: 0, probes: [customers] }]
  method:
    - name: Restart every workload
      drill: pod-eviction
      with: { workloads: all }
