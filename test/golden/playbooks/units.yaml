apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  parameters:
    hold: { type: duration, default: 20 }
    quota: { type: size, default: 16 }
  target: { type: local, etcd: { quota: 16Mi } }
  objectives:
    - { id: back, rto: 5, of: dataVerified }
    - { id: up, availability: 99.9, probes: [w] }
    - { id: lost, rpo: 0 }
  probes:
    w: { type: etcd-write, every: 20 }
  method:
    - { name: Kill, drill: crash, hold: 20 }
    - { name: Wait, hold: 5 minutes }
    - { name: Fill, drill: fill, with: { upTo: 8 } }
  after: { soak: 1m 30s }
