# yaml-language-server: $schema=../schema/playbook.schema.json
# Counts the acknowledged messages that NATS JetStream loses when all its pods are killed.
# It creates the stream FIREDRILL_LEDGER, and deletes it afterwards.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: nats-ledger
  title: All NATS servers are killed
spec:
  parameters:
    namespace: { type: string, default: nats, description: The namespace of the Service "nats". }
    selector: { type: string, default: app.kubernetes.io/component=nats, description: The servers' pods. }
    image: { type: string, default: "natsio/nats-box:0.18.0", description: "An image with sh, sed and the nats CLI." }
    stream: { type: string, default: --storage=file --replicas=1, description: The settings of your own streams. }
    allowDataLoss: { type: boolean, default: false, description: "Accept that real writes may be lost. Required, except on a disposable target." }
  probes:
    rows:
      type: command-ledger
      image: ${{ parameters.image }}
      namespace: ${{ parameters.namespace }}
      # For a login, add NATS_USER and NATS_PASSWORD: { secret: NAME, key: KEY }.
      env: { NATS_URL: "nats://nats:4222", ADD: "nats stream add FIREDRILL_LEDGER --subjects=firedrill-ledger.* --defaults ${{ parameters.stream }}" }
      # Only --jetstream waits for an acknowledgement. A lost stream is created again, so that the loss can be counted.
      # "cd" leaves the image's working folder, which only root may read.
      write: [sh, -c, 'cd; nats publish --jetstream "firedrill-ledger.$0" "$0" || { $ADD; exit 1; }']
      list: [sh, -c, 'cd; $ADD >&2; all=$(nats stream subjects FIREDRILL_LEDGER --names) && echo "$all" | sed -n "s/^firedrill-ledger\.//p"']
      clean: [sh, -c, 'cd; nats stream rm --force FIREDRILL_LEDGER']
      every: 500ms
      deadline: 3s
    customers: false
  objectives:
    - { id: writes-back, rto: 2m, probes: [rows] }
    - { id: rows-kept, rpo: 0 writes, probes: [rows] }
  guards: { allowDataLoss: "${{ parameters.allowDataLoss }}" }
  method:
    - drill: pod-kill
      with: { namespace: "${{ parameters.namespace }}", selector: "${{ parameters.selector }}", pods: all, gracePeriod: 1 }
