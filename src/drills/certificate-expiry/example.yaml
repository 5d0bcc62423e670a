apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: certificate-expiry-example
  title: Serve an expired certificate
spec:
  target: { type: kind, config: ha }
  objectives: [{ rto: 5m }]
  method:
    - name: Break it
      drill: certificate-expiry
      hold: 5s
