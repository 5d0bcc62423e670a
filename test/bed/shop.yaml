# A shop whose page comes from a Secret, so that an answer shows that the Secret came back.
apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: v1
kind: Secret
metadata: { name: page, namespace: shop }
stringData: { index.html: "the shop is open\n" }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: shop }
spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: busybox:1.35
          command: [httpd, -f, -p, "8080", -h, /www]
          readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2, timeoutSeconds: 5 }
          volumeMounts: [{ name: page, mountPath: /www }]
      volumes: [{ name: page, secret: { secretName: page } }]
