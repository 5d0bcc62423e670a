# yaml-language-server: $schema=../../schema/playbook.schema.json
# Account: https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
# What differs: There the switch kept failing and recovering, and etcd stayed read-only. An etcd with pre-vote (the default since 3.5) should keep its leader.
# Without pre-vote the leader falls when the link is back, and writes stop. To see that: firedrill up --name old --etcd-arg=--pre-vote=false
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: cloudflare-2020
  title: Two etcd members cannot reach each other, the third reaches both
  description: >-
    After Cloudflare's outage of 2 November 2020: a half-broken switch kept one etcd member from the leader, while a
    third reached both. Elections went on without a winner, etcd was read-only, and databases failed over for no
    reason. Challenges the assumption that a member is either up for everybody or down for everybody.
  owner: platform-sre
  cadence: half-yearly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  requires: { etcd: { members: ">=3" } }
  parameters:
    hold: { type: hold, default: auto, description: How long the two are apart. }
    rto: { type: duration, default: 5s, find: rto.election, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      source: "The leader still has a quorum, so writes need no election, only clients that try another member"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - id: redundancy-back
      rto: 2m
      of: redundancyRestored
      source: "Replace with your own: the time you may run one failure from an outage"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Part the leader from one follower
      drill: etcd-partition
      with: { isolate: leader, from: follower }
      hold: ${{ parameters.hold }}
      minHold: 15s
    - name: The leader stays
      check:
        - { etcd-leader-stable: { for: 5s }, within: 20s }
    - name: Join the two again
      undo: Part the leader from one follower
    - name: Keep one follower from hearing the leader
      drill: etcd-partition
      with: { isolate: follower, from: leader, direction: outgoing }
      hold: ${{ parameters.hold }}
      minHold: 15s
    - name: Let it hear again
      undo: Keep one follower from hearing the leader
