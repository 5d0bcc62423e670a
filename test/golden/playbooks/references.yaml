apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  objectives:
    - { id: back, rto: 5s, probes: [writs], step: Kil }
    - { id: back, rto: 5s, step: Wait }
  probes:
    writes: { type: etcd-write }
  guards:
    stopWhen: [{ probe: nothing, downFor: 5s }]
  method:
    - { name: Undo early, undo: Kill }
    - { name: Kill, drill: crash }
    - { name: Wait, hold: 1s }
    - { name: Undo, undo: Kil }
    - { name: Undo wait, undo: Wait }
    - { name: Undo once, undo: Kill }
    - { name: Undo twice, undo: Kill }
    - { name: Kill, drill: crash }
