apiVersion: firedrill.dev/v2
kind: Playbok
metadata:
  name: p
  titel: P
  cadance: quarterly
spec:
  steadystate: [etcd-helthy]
  probes:
    w: { type: etcd-wirte }
    v: { type: etcd-write, evry: 20ms, through: one }
  metod:
    - { name: Kill, dril: crash }
  method:
    - { name: Kill, dril: crash }
    - { name: Fill, drill: filll }
    - { name: Crash, drill: crash, with: { membr: leader }, holdd: 5s }
    - { name: Look, check: [{ etcd-members: { helthy: all } }, { etcd-member: {} }] }
  after: { expct: [] }
