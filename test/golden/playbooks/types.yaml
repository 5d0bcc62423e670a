apiVersion: firedrill.dev/v3
kind: Playbook
metadata:
  name: Not An Id
  title: 3.5
  controls: soc2
spec:
  requires: { etcd: { members: "3+", version: 3.5 } }
  target: { members: 4 }
  guards: { maxUnavailableMembers: -1, allowQuorumLoss: "yes", maxDuration: 0s }
  baseline:
  objectives: none
  probes: [etcd-write]
  sentinel: off
  steadyState:
    - 5
    - etcd-members: { healthy: most, voting: "3" }
    - etcd-healthy:
      prefix: /x
    - keys:
  method:
    - Kill the leader
    - { name: "", drill: crash }
    - { name: Fill, drill: fill, with: { upTo: 1MiB, count: 9 } }
    - { name: Fill half, drill: fill, with: { upTo: 1MiB, count: 2.5 } }
    - { name: Fill none, drill: fill }
