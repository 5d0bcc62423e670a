apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: gitops-rebuild-example
  title: Rebuild a namespace from git
spec:
  requires: { kubernetes: {} }
  probes:
    workloads: { type: workload-ready, namespace: shop }
  objectives: [{ rto: 5m }]
  method:
    - name: Delete the namespace and rebuild it
      drill: gitops-rebuild
      with: { namespaces: shop }
