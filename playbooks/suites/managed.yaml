apiVersion: firedrill.dev/v1
kind: Suite
metadata:
  name: managed
  title: An evening of drills for a managed cluster
  description: >-
    For EKS, GKE and AKS, with nothing but a kubeconfig. Set zone to one of your zones, address to your image registry,
    and engine to your policy engine.
spec:
  playbooks:
    # Pods don't move back, and losing an empty node shows nothing. So the zone that you name comes first:
    # later drills pick a node that still has watched pods.
    - ../managed/zone-partition.yaml
    - ../managed/worker-partition.yaml
    - ../managed/volume-node-partition.yaml
    - ../outages/jetstack-2019.yaml
    - ../workloads/dns-outage.yaml
    - ../workloads/node-drain.yaml
    - ../dependencies/registry-outage.yaml
