apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: network-partition-example
  title: Cut the etcd leader's node off
spec:
  target: { type: kind, config: ha }
  objectives: [{ rto: 1m }]
  method:
    - name: Cut it off
      drill: network-partition
      with: { isolate: etcd-leader }
