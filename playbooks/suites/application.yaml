apiVersion: firedrill.dev/v1
kind: Suite
metadata:
  name: application
  title: Do requests to my application fail when its pods are disrupted?
  description: >-
    For every pull request (firedrill run --target kind --deploy ./chart suites/application). Asks each
    workload behind a Service, and names the likely cause of a failure in its manifest.
spec:
  playbooks:
    - ../application/rolling-restart.yaml
    - ../application/pod-crash.yaml
    - ../application/worker-loss.yaml
    # Last, because drained pods don't move back.
    - ../application/worker-drain.yaml
