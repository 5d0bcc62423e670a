apiVersion: firedrill.dev/v1
kind: Suite
metadata:
  name: weekly
  title: What is cheap enough for every week
  description: >-
    For a kind cluster of three control planes and two workers (firedrill run suites/weekly
    --target kind), within ten minutes. Crashes that are repaired by themselves, failovers of everything
    that has a leader, a drain, and the backup.
spec:
  playbooks:
    - ../maintenance/backup-and-certificates.yaml
    - ../nodes/container-crash.yaml
    - ../static-pods/apiserver-crash.yaml
    - ../static-pods/etcd-leader-crash.yaml
    - ../kubernetes/controller-manager-crash.yaml
    - ../kubernetes/scheduler-crash.yaml
    - ../workloads/dns-outage.yaml
    - ../workloads/node-drain.yaml
