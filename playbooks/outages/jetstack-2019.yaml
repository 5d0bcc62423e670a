# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://blog.jetstack.io/blog/gke-webhook-outage/
# What differs: No upgrade is under way, and only new pods are refused, not every change.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: jetstack-2019
  title: A webhook that nobody answers refuses every new pod
  description: >-
    After Jetstack's outage of 2019: a policy engine stopped answering, its webhook failed closed, and an upgrade of
    the control plane got stuck until somebody deleted the webhook. Here no upgrade is under way, and new pods are
    refused instead of every change. Challenges the assumption that you find the webhook and know the way out.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { kubernetes: { apiServers: ">=1" } }
  parameters:
    hold: { type: duration, default: 10s, description: How long no pod can be created. }
    engine: { type: string, default: "", description: "Your policy engine's Deployment, as NAMESPACE/NAME. Required unless the cluster is disposable." }
    rto: { type: duration, default: 2m, description: The limit of pods-back. }
  objectives:
    - id: pods-back
      rto: ${{ parameters.rto }}
      probes: [scheduling]
      source: "Replace with your own: how long you can do without new pods, when nodes fail and load rises meanwhile"
    - { id: others-back, rto: 2m, probes: [api-read, api-write, api-connect], optional: true }
  guards: { stopWhen: [{ probe: scheduling, downFor: 5m }] }
  method:
    - name: Leave a webhook without an answer
      drill: webhook-outage
      with: { engine: "${{ parameters.engine }}" }
      hold: ${{ parameters.hold }}
  after:
    recoveredFor: 4s
    expect:
      - { pod-schedulable: {}, within: 30s }
