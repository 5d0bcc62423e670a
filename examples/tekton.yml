# Drills one disposable cluster. The Secret "shop" holds its kubeconfig and its firedrill.config.yaml; "bucket" the keys of the bucket.
apiVersion: tekton.dev/v1
kind: Task
metadata:
  name: firedrill-shop
spec:
  volumes:
    - { name: cluster, secret: { secretName: shop } }
  stepTemplate:
    image: REGISTRY/firedrill:0.8.0-dev
    workingDir: /cluster
    envFrom: [{ secretRef: { name: bucket } }]
    env:
      - { name: FIREDRILL_REPORTS, value: "s3://drills/fleet" }
      - { name: FIREDRILL_HOME, value: /tmp/firedrill }
    volumeMounts: [{ name: cluster, mountPath: /cluster }]
  steps:
    # Tekton kills a step that times out, so the next run finishes its undo.
    - name: recover
      script: firedrill recover --target cluster:shop
    - name: drill
      script: firedrill run --retry --target cluster:shop workloads/pod-loss
