apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: p, title: P }
spec:
  parameters:
    hold: { type: duration, default: 5s }
    n: { type: int, default: "3" }
    other: { type: duration, default: "${{ parameters.hold }}" }
    kind: { type: time, default: 5s }
    bare: 5s
    2nd: { type: int, default: 2 }
    none: { type: string }
  method:
    - { name: A, drill: crash, hold: "${{ parameters.hld }}" }
    - { name: B, drill: crash, hold: "${{ env.HOME }}" }
    - { name: C, drill: crash, hold: "${{ parameters.hold" }
    - { name: D, drill: crash, hold: "${{ parameters.hold }} later" }
    - { name: E, drill: fill, with: { upTo: 1MiB, count: "${{ parameters.n }}" } }
    - { name: F, drill: fill, with: { upTo: 1MiB, count: "${{ parameters.hold }}" } }
