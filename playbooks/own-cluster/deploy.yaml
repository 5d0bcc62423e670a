# yaml-language-server: $schema=../../schema/playbook.schema.json
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: deploy
  title: Your own deploy command
  description: >-
    Runs your deploy command once, waits for the rollouts that follow, and counts the requests that fail meanwhile.
    The new release stays.
spec:
  environments: [disposable, staging, production]
  namespaces: ${{ parameters.namespaces }}
  parameters:
    namespaces: { type: string, default: "", description: "The application's namespaces, such as shop,payments. Required." }
    workloads: { type: string, default: all, description: "Which workloads: all, web,api or all,-db." }
    paths: { type: string, default: "", description: "Pages to ask instead of the front page, such as web=/cart,api=/items." }
    probeImage: { type: string, default: "", description: "Image of the probing pod, with Node. Empty: the default." }
    command: { type: string, default: "", description: The command line that makes the change. Required. }
    rollback: { type: string, default: "", description: "The command line to run if a guard stops the run. Empty: none." }
    inheritKubeconfig: { type: boolean, default: false, description: "Run both with your shell's kubeconfig instead of the target's." }
    failedRequests: { type: int, default: 0, description: How many requests to one Service may fail. }
    changeWithin: { type: duration, default: 1m, description: How long after the command a pod template may take to change. }
    rolloutWithin: { type: duration, default: 10m, description: "Time limit for each of the command, the rollouts and the rollback." }
    abortAfter: { type: duration, default: 30s, description: An outage of a Service this long stops the run. }
  objectives:
    - id: requests-served
      failedRequests: ${{ parameters.failedRequests }}
      probes: [customers]
      source: "A release is planned, so no request needs to fail"
  probes:
    customers:
      type: service
      workloads: ${{ parameters.workloads }}
      others: true
      paths: ${{ parameters.paths }}
      image: ${{ parameters.probeImage }}
      every: 100ms
      maxDelay: 500ms
    # Only the application's requests count here.
    workloads: false
    api-read: false
    api-write: false
    api-connect: false
  sentinel: false
  guards:
    maxDuration: 1h
    stopWhen: [{ probe: customers, downFor: "${{ parameters.abortAfter }}" }]
  steadyState:
    - { workloads-available: {}, within: 2m }
  method:
    - name: Run your command
      drill: change
      with:
        command: ${{ parameters.command }}
        rollback: ${{ parameters.rollback }}
        inheritKubeconfig: ${{ parameters.inheritKubeconfig }}
        workloads: ${{ parameters.workloads }}
        timeout: ${{ parameters.rolloutWithin }}
        changeWithin: ${{ parameters.changeWithin }}
        rolloutWithin: ${{ parameters.rolloutWithin }}
  after: { recoveredFor: 2s, soak: 0s }
