# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://github.com/kubernetes/kops/blob/master/docs/advisories/etcd-manager-certificate-expiration.md
# What differs: One API server presents it to its clients; there it was between etcd and all API servers.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: certificates-expired
  title: An API server's certificate has expired
  description: >-
    Clusters stop a year after their creation when nobody renews their certificates. kops had to warn of it for
    those between etcd and the API servers; here it is the one that an API server shows its clients, on one node.
    Challenges the assumption that your renewal also works when it is too late.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { etcd: { members: ">=3" }, kubernetes: { apiServers: ">=2" } }
  parameters:
    hold: { type: duration, default: 10s, description: How long clients are refused before the renewal begins. }
    rto: { type: duration, default: 5m, description: The limit of every-server-back. }
  objectives:
    - id: every-server-back
      rto: ${{ parameters.rto }}
      probes: [each-server]
      source: "Replace with your own: from the first refused client until the renewed certificate is served"
    - id: redundancy-back
      rto: 10m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 5m, probes: [api-read, etcd-write, api-write, api-connect], optional: true }
  probes:
    each-server: { type: api-read, through: servers, every: 200ms, deadline: 1s }
    etcd-write: { type: etcd-write, every: 100ms }
  guards: { maxUnavailableMembers: 1, maxDuration: 25m }
  method:
    - name: Let it expire, then renew it
      drill: certificate-expiry
      hold: ${{ parameters.hold }}
    - name: The renewed ones are served
      check:
        - { certificates-valid: { atLeast: 30d }, within: 60s }
    - name: Put the certificates from before back
      undo: Let it expire, then renew it
  after: { recoveredFor: 4s, recoverWithin: 6m }
