# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: certificate-renewal
  title: The certificates of a control plane node are renewed
  description: >-
    Certificates of kubeadm run out after a year, all on the same day. Rehearses the renewal while there is
    time: kubeadm renews them, etcd, API server, controller manager and scheduler are restarted one after
    the other, and the new ones are seen to be served. Challenges the assumption that what lies on the disk
    is what is presented.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=2" } }
  parameters:
    hold: { type: duration, default: 5s, description: How long the new ones stay. }
    rto: { type: duration, default: 60s, description: The limit of api-back and writes-back. }
  objectives:
    - id: api-back
      rto: ${{ parameters.rto }}
      probes: [api-read, api-write]
      source: "Field practice: one server restarts at a time, and clients reconnect"
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "Field practice: another leader works within 30 s. etcd elects one in 1 to 2 s by default; the rest is clients that find it"
    - id: redundancy-back
      rto: 5m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 2m, probes: [api-connect], optional: true }
  probes:
    etcd-write: { type: etcd-write, every: 100ms }
  guards:
    maxUnavailableMembers: 1
    maxDuration: 20m
    stopWhen: [{ probe: api-read, downFor: 2m }]
  method:
    - name: Renew them
      drill: certificate-renewal
      hold: ${{ parameters.hold }}
    - name: They are good for long
      check:
        - { certificates-valid: { atLeast: 30d }, within: 30s }
  after:
    recoveredFor: 4s
    recoverWithin: 3m
    expect:
      - { watch-fresh: {}, within: 30s }
