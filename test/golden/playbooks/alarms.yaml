apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: alarms, title: Alarms that are written wrong }
spec:
  objectives:
    - { id: no-name, detection: 2m }
    - { id: bad-labels, detection: 2m, alert: "EtcdDown{cluster=prod}" }
    - { id: unknown-stage, detection: 2m, alert: EtcdDown, of: recieved }
    - { id: two, detection: 2m, rto: 1m, alert: EtcdDown }
  alerting:
    prometheus: http://me:secret@prometheus.example.org/
    alertmanger: http://alertmanager.example.org/
    receiver: 9099
  method:
    - { name: Kill, drill: crash }
