apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  description: Neither name nor title.
spec:
  baseline: 1s
