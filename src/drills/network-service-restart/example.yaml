apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: network-service-restart-example
  title: Restart a node's network service
spec:
  target: { type: kind, config: ha }
  objectives: [{ rto: 2m }]
  method:
    - name: Break it
      drill: network-service-restart
      # kind's nodes have no network service. On your own: how: restart
      with: { how: routes }
