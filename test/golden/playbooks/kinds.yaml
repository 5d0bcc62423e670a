apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  objectives:
    - { id: nothing }
    - { id: both, rto: 5s, rpo: 0 writes }
    - { id: mixed, rpo: 0 writes, of: dataVerified }
    - just text
  probes:
    w: {}
    etcd-write: { every: 10ms }
    v: writes
    Bad_Id: { type: etcd-write }
  method:
    - { name: Nothing }
    - { name: Two, drill: crash, undo: Two }
    - { name: Three, hold: 1s, check: [etcd-healthy] }
    - { name: Empty, check: [] }
    - { hold: 1s }
