# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: manual
  title: Whoever is on call finds the runbook during the outage
  description: >-
    Key people are away, the wiki runs on the cluster that is down, and a certificate to log in has expired. Kills
    the leader while a person looks for the runbook and says so. Challenges the assumption that the documents can
    be reached during the outage they describe.
  owner: platform-sre
  cadence: quarterly
  controls: [soc2:A1.3, iso27001:A.5.30, nist-800-53:CP-4]
spec:
  target: { type: local }
  requires: { etcd: { members: ">=3" } }
  parameters:
    answerWithin: { type: duration, default: 10m, description: How long the person has. }
    rto: { type: duration, default: 5s, description: The limit of writes-back. }
  objectives:
    - id: writes-back
      rto: ${{ parameters.rto }}
      probes: [etcd-write]
      step: Kill the leader
      source: "etcd tuning guide: a new leader within 1 to 2 s (election timeout 1 s, randomised); 5 s allow for one split vote"
    - id: nothing-lost
      rpo: 0 writes
      source: "etcd acknowledges a write when a quorum has it on disk"
    - { id: others-back, rto: 30s, probes: [api-read, api-write, api-connect], optional: true }
  guards: { maxUnavailableMembers: 1, stopWhen: [{ probe: etcd-write, downFor: 30s }] }
  method:
    - name: Kill the leader
      drill: etcd-member-crash
      with: { member: leader }
    - name: Find the runbook
      drill: manual
      with:
        prompt: >-
          etcd lost a member. Find the runbook for it without asking anybody, then say where it is.
        timeout: ${{ parameters.answerWithin }}
    - name: Bring the member back
      undo: Kill the leader
