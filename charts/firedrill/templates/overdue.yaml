{{- define "firedrill.overduePod" -}}
{{- $gateway := .Values.alarms.pushgateway -}}
metadata:
  {{- include "firedrill.podMetadata" (list . "overdue") | nindent 2 }}
spec:
  {{- include "firedrill.pod" (list . "drill") | nindent 2 }}
  restartPolicy: {{ ternary "Always" "Never" (empty $gateway) }}
  containers:
    - name: overdue
      {{- if $gateway }}
      args: [overdue, --push, {{ printf "%s/metrics/job/%s" (trimSuffix "/" $gateway) (include "firedrill.name" .) | quote }}, {{ quote .Values.reports.url }}]
      {{- else }}
      args: [overdue, --listen, ":9090", {{ quote .Values.reports.url }}]
      ports: [{ name: metrics, containerPort: 9090 }]
      readinessProbe: { httpGet: { path: /metrics, port: metrics } }
      {{- end }}
      {{- include "firedrill.container" . | nindent 6 }}
      resources: { requests: { cpu: 10m, memory: 96Mi }, limits: { memory: 512Mi } }
      env:
        {{- include "firedrill.env" . | nindent 8 }}
      volumeMounts:
        {{- include "firedrill.mounts" . | nindent 8 }}
  volumes:
    {{- include "firedrill.volumes" . | nindent 4 }}
{{- end }}
apiVersion: {{ ternary "apps/v1" "batch/v1" (empty .Values.alarms.pushgateway) }}
kind: {{ ternary "Deployment" "CronJob" (empty .Values.alarms.pushgateway) }}
metadata:
  name: {{ include "firedrill.name" . }}-overdue
  labels:
    {{- include "firedrill.labels" . | nindent 4 }}
{{- if .Values.alarms.pushgateway }}
spec:
  schedule: {{ quote .Values.alarms.pushSchedule }}
  concurrencyPolicy: Replace
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        {{- include "firedrill.overduePod" . | nindent 8 }}
{{- else }}
spec:
  selector:
    matchLabels:
      {{- include "firedrill.selector" . | nindent 6 }}
      app.kubernetes.io/component: overdue
  template:
    {{- include "firedrill.overduePod" . | nindent 4 }}
{{- if include "firedrill.operator" . }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "firedrill.name" . }}
  labels: {{ merge (dict) .Values.alarms.labels (include "firedrill.labels" . | fromYaml) | toJson }}
spec:
  selector:
    matchLabels:
      {{- include "firedrill.selector" . | nindent 6 }}
      app.kubernetes.io/component: overdue
  podMetricsEndpoints: [{ port: metrics }]
{{- end }}
{{- end }}
