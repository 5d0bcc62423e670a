apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: kubelet-stop-example
  title: Stop a kubelet
spec:
  target: { type: kind, config: ha }
  objectives: [{ rto: 5m }]
  method:
    - name: Stop it
      drill: kubelet-stop
