apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: certificate-renewal-example
  title: Renew a node's certificates
spec:
  target: { type: kind, config: ha }
  objectives: [{ rto: 1m }]
  method:
    - name: Break it
      drill: certificate-renewal
