{{/* Short enough for a CronJob's name with a suffix. */}}
{{- define "firedrill.name" -}}
{{- ternary .Release.Name (printf "%s-firedrill" .Release.Name) (contains "firedrill" .Release.Name) | replace "." "-" | trunc 36 | trimSuffix "-" -}}
{{- end }}

{{/* YAML reads a tag of digits as a float, which would print with an exponent. */}}
{{- define "firedrill.image" -}}
{{- $tag := .Values.image.tag -}}
{{ .Values.image.repository }}:{{ if kindIs "float64" $tag }}{{ int64 $tag }}{{ else }}{{ toString $tag | default .Chart.AppVersion }}{{ end }}
{{- end }}

{{- define "firedrill.selector" -}}
app.kubernetes.io/name: firedrill
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "firedrill.labels" -}}
{{ include "firedrill.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* Takes (list $ COMPONENT). */}}
{{- define "firedrill.podMetadata" -}}
{{- $root := first . -}}
labels:
  {{- include "firedrill.labels" $root | nindent 2 }}
  app.kubernetes.io/component: {{ last . }}
  {{- with $root.Values.podLabels }}{{ toYaml . | nindent 2 }}{{ end }}
{{- with $root.Values.podAnnotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* Takes (list $ ACCOUNT). A container gets the account's token only by mounting the volume "api". */}}
{{- define "firedrill.pod" -}}
{{- $values := (first .).Values -}}
serviceAccountName: {{ include "firedrill.name" (first .) }}-{{ last . }}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson $values.imagePullSecrets }}
nodeSelector: {{ toJson $values.nodeSelector }}
tolerations: {{ toJson $values.tolerations }}
priorityClassName: {{ quote $values.priorityClassName }}
securityContext:
  runAsNonRoot: true
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "firedrill.container" -}}
image: {{ include "firedrill.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- with .Values.reports.secret }}
envFrom: [{ secretRef: { name: {{ quote . }} } }]
{{- end }}
{{- end }}

{{- define "firedrill.env" -}}
{{- $reports := .Values.reports -}}
{{- $authority := ternary "/etc/firedrill/authority/ca.crt" "" (ne .Values.authority.configMap "") -}}
{{- $endpoints := dict "s3" "AWS_ENDPOINT_URL_S3" "gs" "CLOUDSDK_API_ENDPOINT_OVERRIDES_STORAGE" "az" "AZURE_STORAGE_SERVICE_ENDPOINT" -}}
{{- range $name, $value := dict
  (get $endpoints (trunc 2 $reports.url)) $reports.endpoint "AZURE_STORAGE_ACCOUNT" $reports.account "AWS_REGION" $reports.region
  "FIREDRILL_S3_ENCRYPTION" $reports.encryption "FIREDRILL_S3_KMS_KEY" $reports.kmsKey
  "FIREDRILL_S3_LOCK" $reports.lock "FIREDRILL_S3_LOCK_MODE" $reports.lockMode "FIREDRILL_SEND_WITHIN" $reports.sendWithin
  "HTTPS_PROXY" .Values.proxy.https "NO_PROXY" .Values.proxy.noProxy
  "NODE_EXTRA_CA_CERTS" $authority "GIT_SSL_CAINFO" $authority }}
{{- if $value }}
- { name: {{ $name }}, value: {{ quote $value }} }
{{- end }}
{{- end }}
- { name: FIREDRILL_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
- { name: FIREDRILL_JOB_NAME, valueFrom: { fieldRef: { fieldPath: "metadata.labels['batch.kubernetes.io/job-name']" } } }
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "firedrill.signingEnv" -}}
{{- with .Values.signingKey.secret }}
- { name: FIREDRILL_SIGNING_KEY, valueFrom: { secretKeyRef: { name: {{ quote . }}, key: {{ quote $.Values.signingKey.key }} } } }
{{- end }}
{{- end }}

{{/* What every container has. */}}
{{- define "firedrill.mounts" -}}
- { name: work, mountPath: /home/firedrill }
- { name: tmp, mountPath: /tmp }
- { name: credentials, mountPath: /home/firedrill/credentials }
- { name: fleet, mountPath: /etc/firedrill/fleet }
{{- if .Values.authority.configMap }}
- { name: authority, mountPath: /etc/firedrill/authority }
{{- end }}
{{- end }}

{{- define "firedrill.volumes" -}}
- { name: work, emptyDir: {} }
- { name: tmp, emptyDir: {} }
- { name: credentials, emptyDir: { medium: Memory } }
- { name: fleet, configMap: { name: {{ include "firedrill.name" . }} } }
{{- with .Values.authority.configMap }}
- { name: authority, configMap: { name: {{ quote . }}, items: [{ key: {{ quote $.Values.authority.key }}, path: ca.crt }] } }
{{- end }}
{{- end }}

{{/* Volumes of containers that prepare drills, by their folder's name. No container that drills mounts them. */}}
{{- define "firedrill.inputs" -}}
{{- $playbooks := .Values.playbooks -}}
{{- with $playbooks.configMap }}
playbooks: { configMap: { name: {{ quote . }} } }
{{- end }}
{{- with (get ($playbooks.git | default $playbooks.oci | default dict) "secret") }}
source: { secret: { secretName: {{ quote . }} } }
{{- end }}
{{- with .Values.approvals.secret }}
approvals: { secret: { secretName: {{ quote . }}, optional: true } }
{{- end }}
{{- with .Values.approvals.operatorKeySecret }}
operator: { secret: { secretName: {{ quote . }} } }
{{- end }}
{{- end }}

{{- define "firedrill.inputMounts" -}}
{{ include "firedrill.mounts" . }}
- { name: api, mountPath: /var/run/secrets/kubernetes.io/serviceaccount }
{{- range $name, $_ := include "firedrill.inputs" . | fromYaml }}
- { name: {{ $name }}, mountPath: /etc/firedrill/{{ $name }} }
{{- end }}
{{- end }}

{{- define "firedrill.inputVolumes" -}}
{{ include "firedrill.volumes" . }}
- name: api
  projected:
    sources:
      - serviceAccountToken: { path: token }
      - configMap: { name: kube-root-ca.crt }
{{- range $name, $volume := include "firedrill.inputs" . | fromYaml }}
- {{ toJson (set $volume "name" $name) }}
{{- end }}
{{- end }}

{{- define "firedrill.operator" -}}
{{- $wish := toString .Values.alarms.operator -}}
{{- if or (eq $wish "true") (and (eq $wish "auto") (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1")) }}true{{ end -}}
{{- end }}

{{/* Not empty if a parameter's name and value make a secret, by the rule in src/util/secrets/names.ts. */}}
{{- define "firedrill.isSecret" -}}
{{- $name := first . }}
{{- $value := last . }}
{{- $isNamed := regexMatch `(?i)passw|passphrase|secret|token|credential|(.key|pass|pwd|[-_]pw|[-_]auth|authorization|^sig|signature|webhook.?url)$|(api|access|private).?key` $name }}
{{- $isReference := and (regexMatch `(?i)^existing|(name|namespace|ref|file|path|dir|stdin|variable|url|(ask|by)pass|(password|user|topology|label|public).?key)$` $name) (not (regexMatch `(?i)webhook.?url$` $name)) }}
{{- $isObject := and (regexMatch `(?i)^secrets?$|(pull|ssh|tls|key).?secrets?$` $name) (regexMatch `^[a-z\d.-]+(/[\w.-]+)*$` $value) }}
{{- $isHarmless := regexMatch `^((?i:true|false|yes|no|on|off|none|null)|[01]|\$[A-Z_][A-Z\d_]*|\$\{\w+\})?$` $value }}
{{- $holdsLogin := regexMatch `(?i)://[^\s/:@]*:[^\s/$][^\s/]*@|(passw(or)?d|token|(api|access).?key)=["']?[^\s$"']|--(password|token) +["']?[^\s$"'-]` $value }}
{{- if or $holdsLogin (and $isNamed (not (or $isReference $isObject $isHarmless))) }}true{{ end }}
{{- end }}
