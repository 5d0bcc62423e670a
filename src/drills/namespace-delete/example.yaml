apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: namespace-delete-example
  title: Delete a namespace, restore it from a backup
spec:
  target:
    type: local
    kubernetes: {}
  probes:
    workloads: { type: workload-ready, namespace: demo }
  objectives: [{ rto: 5m }]
  method:
    - name: Take a snapshot
      drill: etcd-snapshot
    - name: Delete the namespace and restore it
      drill: namespace-delete
      with: { namespace: demo, from: Take a snapshot }
