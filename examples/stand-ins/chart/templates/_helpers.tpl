{{- define "notes.container" -}}
image: "registry.acme.test/notes:{{ .Values.tag }}"
imagePullPolicy: Always
env:
  - name: DATABASE_URL
    valueFrom: { secretKeyRef: { name: rds, key: url } }
  - { name: TELEMETRY_URL, value: "http://telemetry.acme.test/hello" }
  - { name: MIGRATION, value: {{ .Values.migration | quote }} }
{{- end }}
