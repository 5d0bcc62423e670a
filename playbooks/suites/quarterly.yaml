apiVersion: firedrill.dev/v1
kind: Suite
metadata:
  name: quarterly
  title: Everything, once a quarter
  description: >-
    For a kind cluster of three control planes and two workers (firedrill run
    suites/quarterly --target kind). The weekly set, then what takes longer: nodes,
    partitions, the loss of quorum, the renewal of certificates, and the restore of the whole control plane
    last.
spec:
  playbooks:
    - weekly.yaml
    - ../static-pods/apiserver-stop.yaml
    - ../static-pods/apiserver-freeze.yaml
    - ../kubernetes/api-outage.yaml
    - ../static-pods/etcd-leader-stop.yaml
    - ../static-pods/etcd-leader-freeze.yaml
    - ../disks/disk-slow.yaml
    - ../static-pods/quorum-loss.yaml
    - ../network/leader-partition.yaml
    - ../network/all-workers-partition.yaml
    - ../nodes/kubelet-stop.yaml
    - ../nodes/node-freeze.yaml
    - ../nodes/power-loss.yaml
    - ../nodes/node-reboot.yaml
    - ../kubernetes/control-plane-node-loss.yaml
    - ../maintenance/certificate-renewal.yaml
    - ../kubernetes/restore.yaml
