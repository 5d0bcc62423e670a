apiVersion: firedrill.dev/v1
kind: Suite
metadata:
  name: own-cluster
  title: Does my application survive evictions where it already runs?
  description: >-
    For your own cluster, with nothing but a kubeconfig. Set namespaces to those of your application.
spec:
  playbooks:
    - ../own-cluster/pod-eviction.yaml
