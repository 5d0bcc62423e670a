apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: lifelines, title: Lifelines that are written wrong }
spec:
  probes:
    login: { type: http, url: "http://127.0.0.1:1/" }
  lifelines:
    login: { type: http, url: "http://127.0.0.1:1/" }
    registry: { type: etcd-write }
    runbook: { type: http, url: "http://127.0.0.1:1/", every: 100ms }
  method:
    - { name: Kill, drill: crash }
