# Drills one disposable cluster every week. The Secret "shop" holds its kubeconfig and its firedrill.config.yaml; "bucket" the keys of the bucket.
apiVersion: argoproj.io/v1alpha1
kind: CronWorkflow
metadata:
  name: firedrill-shop
spec:
  schedules: ["17 2 * * 1"]
  concurrencyPolicy: Forbid
  workflowSpec:
    entrypoint: drill
    activeDeadlineSeconds: 3600
    podSpecPatch: '{"terminationGracePeriodSeconds": 600}'
    volumes:
      - { name: cluster, secret: { secretName: shop } }
    templates:
      - name: drill
        # Only for a pod that died. The next one finishes its undo first.
        retryStrategy: { limit: "1", retryPolicy: OnError }
        container:
          image: REGISTRY/firedrill:0.8.0-dev
          workingDir: /cluster
          envFrom: [{ secretRef: { name: bucket } }]
          env: [{ name: FIREDRILL_REPORTS, value: "s3://drills/fleet" }]
          volumeMounts: [{ name: cluster, mountPath: /cluster }]
          command: [tini, -g, --, bash, -ec]
          args:
            - |
              firedrill recover --target cluster:shop
              exec firedrill run --retry --target cluster:shop workloads/pod-loss
