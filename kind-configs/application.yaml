# One control plane and two workers, for drills of your application. A silent node counts as lost after 20 s instead of 50; reports say so.
#   firedrill up --target kind:drill --config application --deploy ./chart
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
  - role: control-plane
  - role: worker
  - role: worker
# kind applies the patch whose version it writes for this release of Kubernetes.
kubeadmConfigPatches:
  - |
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    controllerManager: { extraArgs: { node-monitor-grace-period: 20s } }
  - |
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    controllerManager:
      extraArgs:
        - { name: enable-hostpath-provisioner, value: "true" }
        - { name: node-monitor-grace-period, value: 20s }
  - |
    kind: KubeletConfiguration
    nodeLeaseDurationSeconds: 16
