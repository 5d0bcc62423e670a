apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: unheard, title: Alarms that nobody could hear }
spec:
  objectives:
    - { id: no-receiver, detection: 2m, alert: EtcdDown }
    - { id: nobody, detection: 2m, alert: Etcd is down, of: acknowledged }
    - { id: fires, detection: 2m, alert: EtcdDown, of: firing }
  alerting: { prometheus: "http://prometheus.example.org/" }
  method:
    - { name: Kill, drill: crash }
