apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      serviceAccountName: notes
      nodeSelector: { pool: apps }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: web } }
          matchLabelKeys: [pod-template-hash]
      initContainers:
        - name: migrate
          args: [migrate]
          {{- include "notes.container" . | nindent 10 }}
      containers:
        - name: web
          {{- include "notes.container" . | nindent 10 }}
          readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: {{ .Values.preStopSeconds }} } } }
          volumeMounts:
            - { name: scratch, mountPath: /scratch }
            - { name: uploads, mountPath: /uploads }
      volumes:
        - { name: uploads, persistentVolumeClaim: { claimName: uploads } }
        - name: scratch
          ephemeral:
            volumeClaimTemplate:
              spec:
                storageClassName: gp3
                accessModes: [ReadWriteOnce]
                resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: uploads }
spec:
  storageClassName: efs
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 100Gi } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ name: http, port: 80, targetPort: 8080 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: only-prometheus }
spec:
  podSelector: {}
  ingress: [{ from: [{ namespaceSelector: { matchLabels: { name: monitoring } } }] }]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  endpoints: [{ port: http }]
