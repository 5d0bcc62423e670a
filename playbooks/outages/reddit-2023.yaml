# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://www.reddit.com/r/RedditEng/comments/11xx5o0/you_broke_reddit_the_piday_outage/
# What differs: The label goes without an upgrade, and comes back after the hold.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: reddit-2023
  title: A node label disappears, and routes depended on it
  description: >-
    After Reddit's outage of 14 March 2023: an upgrade to Kubernetes 1.24 removed a label from the control plane
    nodes, and the network plugin had chosen the nodes that hand out routes by it. Removes a label, and looks
    whether pods are still reached. Challenges the assumption that you know who depends on your labels.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: kind, config: ha }
  requires: { kubernetes: { apiServers: ">=1", nodes: ">=1" } }
  parameters:
    label: { type: string, default: node-role.kubernetes.io/control-plane, description: Which label goes. }
    namespace: { type: string, default: kube-system, description: Whose pods have to run on untouched. }
    hold: { type: hold, default: auto, description: How long it is gone. Give your alerts time to fire. }
    rto: { type: duration, default: 5s, description: The limit of pods-reached. }
  objectives:
    - id: pods-reached
      rto: ${{ parameters.rto }}
      probes: [pod-network]
      source: "Replace with your own: a label should interrupt nobody. Reddit was down for 314 minutes"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  probes:
    pod-network: { type: pod-network, every: 500ms, deadline: 2s }
  guards: { stopWhen: [{ probe: api-read, downFor: 60s }] }
  method:
    - name: Remove the label from every node
      drill: node-label-remove
      with: { label: "${{ parameters.label }}" }
      hold: ${{ parameters.hold }}
      minHold: 60s
    - name: No pod of the system is gone
      check:
        - pods-ready: { namespace: "${{ parameters.namespace }}", unchanged: true, asBefore: true }
          within: 10s
  after: { recoveredFor: 4s }
