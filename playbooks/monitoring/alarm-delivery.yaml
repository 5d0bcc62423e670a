# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: alarm-reaches-somebody
  title: The alarm about a dead etcd member reaches somebody
  description: >-
    A cluster that heals by itself says nothing about its alarms: a rule that was renamed, a route that ends nowhere, a
    phone that is switched off. Challenges the assumption that somebody would know. Needs your Prometheus, and a route of
    your Alertmanager to this machine.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    prometheus: { type: string, default: "http://127.0.0.1:9090", description: The Prometheus that has the rule. }
    receiver: { type: string, default: "127.0.0.1:9099", description: Where Alertmanager's webhook reaches this machine. }
    alert: { type: string, default: etcdMembersDown, description: The rule that should notice. }
    hold: { type: hold, default: auto, description: How long the member stays down; longer than the alarm may take. }
    rto: { type: duration, default: 1s, find: rto.measurable, description: Longest interruption that passes. }
  objectives:
    - id: writes-go-on
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "No election is needed when a follower dies; 1 s is the deadline of one request"
    - id: alarm-delivered
      detection: 2m30s
      of: received
      alert: ${{ parameters.alert }}
      source: "A rule that is evaluated once a minute and waits for 1 min, and Alertmanager's group_wait of 30 s"
    - id: alarm-answered
      detection: 10m
      of: acknowledged
      alert: ${{ parameters.alert }}
      source: "Replace with your own: the time in which somebody on call has to answer"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  alerting:
    prometheus: ${{ parameters.prometheus }}
    receiver: ${{ parameters.receiver }}
  lifelines:
    # add your login, registry, runbook and status page
    prometheus: { type: http, url: "${{ parameters.prometheus }}/-/healthy" }
  guards: { stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Kill a follower and keep it down
      drill: etcd-member-crash
      with: { member: follower }
      hold: ${{ parameters.hold }}
      minHold: 3m
