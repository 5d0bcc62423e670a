apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: upgrade-rehearsal-example
  title: Rehearse an upgrade
spec:
  target: { type: kind, config: ha-upgrade }
  guards: { allowDataLoss: true }
  objectives: [{ rto: 5m }]
  accept:
    - { probe: node-leases, upTo: 2m, reason: kubelets hang while etcd is upgraded }
  method:
    - name: Upgrade
      drill: upgrade-rehearsal
      with: { version: v1.34.4 }
