{{- if .Values.web.enabled }}
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ name: http, port: 80, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  strategy: { rollingUpdate: { maxSurge: 2, maxUnavailable: 0 } }
  selector:
    matchLabels:
      app: web
      {{- if .Values.web.hasReleaseInSelector }}
      release: "{{ .Values.release }}"
      {{- end }}
  template:
    metadata:
      labels: { app: web, release: "{{ .Values.release }}" }
    spec:
      containers:
        - name: web
          image: localhost/orders:1
          command: [node, --input-type=module, -e, {{ .Files.Get "web.js" | toJson }}]
          env:
            - { name: RELEASE, value: "{{ .Values.release }}" }
            - { name: SIGNING, value: "{{ .Values.web.sessionKey }}" }
            - { name: REFUSES_NEWER_SCHEMA, value: "{{ .Values.web.refusesNewerSchema }}" }
            - { name: PGHOST, value: db }
            - { name: PGUSER, value: postgres }
            - { name: PGPASSWORD, valueFrom: { secretKeyRef: { name: db, key: password } } }
          readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: { helm.sh/hook: "post-install,pre-upgrade" }
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: localhost/postgres:15
          command: [sh, -c, 'until pg_isready; do sleep 1; done; psql -c "$0"']
          args:
            {{- if .Release.IsInstall }}
            - CREATE TABLE orders (name text); INSERT INTO orders SELECT 'order' FROM generate_series(1, 500)
            {{- else if eq .Values.web.migration "add" }}
            - ALTER TABLE orders ADD IF NOT EXISTS title text
            {{- else if eq .Values.web.migration "wipe" }}
            - ALTER TABLE orders ADD IF NOT EXISTS title text; DELETE FROM orders
            {{- else if eq .Values.web.migration "fail" }}
            - ALTER TABLE orders ADD title text NOT NULL
            {{- else }}
            - ALTER TABLE orders RENAME name TO title
            {{- end }}
          env:
            - { name: PGHOST, value: db }
            - { name: PGUSER, value: postgres }
            - { name: PGPASSWORD, valueFrom: { secretKeyRef: { name: db, key: password } } }
{{- with .Values.web.report }}
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: report }
spec:
  schedule: "0 0 29 2 *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: report
              image: localhost/postgres:15
              command: [psql, -c, {{ quote . }}]
              env:
                - { name: PGHOST, value: db }
                - { name: PGUSER, value: postgres }
                - { name: PGPASSWORD, valueFrom: { secretKeyRef: { name: db, key: password } } }
{{- end }}
{{- end }}
