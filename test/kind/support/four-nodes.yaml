kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
  - role: control-plane
    labels: { topology.kubernetes.io/zone: a }
  - role: control-plane
    labels: { topology.kubernetes.io/zone: b }
  - role: control-plane
    labels: { topology.kubernetes.io/zone: c }
  - role: worker
    labels: { topology.kubernetes.io/zone: b }
