# kind's volume provisioner, and kube-router to enforce network policies. Their programs lie on the node.
apiVersion: v1
kind: ServiceAccount
metadata: { name: addons, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: addons }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
subjects: [{ kind: ServiceAccount, name: addons, namespace: kube-system }]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: standard, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: ConfigMap
metadata: { name: local-path-config, namespace: kube-system }
data:
  config.json: '{ "nodePathMap": [{ "node": "DEFAULT_PATH_FOR_NON_LISTED_NODES", "paths": ["/var/volumes"] }] }'
  setup: mkdir -p -m 777 "$VOL_DIR"
  teardown: rm -r "$VOL_DIR"
  helperPod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: { name: helper }
    spec: { containers: [{ name: helper, image: "busybox:1.35" }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: provisioner, namespace: kube-system }
spec:
  selector: { matchLabels: { app: provisioner } }
  template:
    metadata: { labels: { app: provisioner } }
    spec:
      serviceAccountName: addons
      nodeSelector: { node-role.kubernetes.io/control-plane: "" }
      tolerations: [{ key: node-role.kubernetes.io/control-plane, operator: Exists }]
      containers:
        - name: provisioner
          image: busybox:1.35
          command:
            [
              /programs/provisioner,
              start,
              --namespace=kube-system,
              --service-account-name=addons,
              --helper-image=busybox:1.35,
            ]
          volumeMounts: [{ name: programs, mountPath: /programs }]
      volumes: [{ name: programs, hostPath: { path: /usr/local/bin } }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: kube-router, namespace: kube-system }
spec:
  selector: { matchLabels: { app: kube-router } }
  template:
    metadata: { labels: { app: kube-router } }
    spec:
      hostNetwork: true
      serviceAccountName: addons
      tolerations: [{ operator: Exists }]
      containers:
        - name: kube-router
          image: busybox:1.35
          command:
            - sh
            - -c
            - |
              busybox cp -rL /var/run/secrets /node/run/
              exec busybox chroot /node kube-router --run-router=false --run-service-proxy=false --enable-cni=false
          env:
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: PATH, value: "/usr/local/bin:/usr/sbin:/usr/bin:/bin" }
          securityContext: { privileged: true }
          volumeMounts: [{ name: node, mountPath: /node }]
      volumes: [{ name: node, hostPath: { path: / } }]
