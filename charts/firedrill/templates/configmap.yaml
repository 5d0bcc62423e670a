{{- $values := .Values }}
{{- $problems := list }}
{{- if and (hasKey $values "enabled") (not $values.enabled) }}
{{- $problems = append $problems "enabled: name it as the condition of this dependency in your Chart.yaml, or set suspend instead" }}
{{- end }}
{{- if not $values.image.repository }}
{{- $problems = append $problems "image.repository: name the image that you built from Firedrill's Dockerfile" }}
{{- end }}
{{- if not $values.reports.url }}
{{- $problems = append $problems "reports.url: name a bucket, as s3://BUCKET/PREFIX, gs://BUCKET/PREFIX or az://CONTAINER/PREFIX" }}
{{- else if and (not (hasPrefix "s3:" $values.reports.url)) (or $values.reports.lock $values.reports.encryption $values.reports.kmsKey) }}
{{- $problems = append $problems "reports: unset lock, encryption and kmsKey, which work only with s3://" }}
{{- end }}
{{- $serve := $values.serve | default dict }}
{{- if $serve.enabled }}
{{- if not $serve.hosts }}
{{- $problems = append $problems "serve.hosts: name the host that your login proxy sends, such as drills.example.org" }}
{{- end }}
{{- if not (dig "loginProxy" "podLabels" dict $serve) }}
{{- $problems = append $problems "serve.loginProxy.podLabels: select your login proxy's pods, because the pages have no login of their own" }}
{{- end }}
{{- if and $serve.secret (eq (toString $serve.secret) $values.reports.secret) }}
{{- $problems = append $problems "serve.secret: name a Secret with read-only credentials, because reports.secret can write" }}
{{- end }}
{{- end }}
{{- if not $values.playbooks.run }}
{{- $problems = append $problems "playbooks.run: name a playbook, such as workloads/pod-loss" }}
{{- end }}
{{- if gt (len (pick $values.playbooks "configMap" "git" "oci")) 1 }}
{{- $problems = append $problems "playbooks: set only one of configMap, git and oci" }}
{{- end }}
{{- if and $values.approvals (not (and $values.approvals.allowedSigners $values.approvals.operatorKeySecret (eq (len (pick $values.approvals "secret" "folder")) 1))) }}
{{- $problems = append $problems "approvals: set allowedSigners, operatorKeySecret, and either secret or folder" }}
{{- end }}
{{- if gt (int $values.deadlines.clusterMinutes) (int $values.deadlines.roundMinutes) }}
{{- $problems = append $problems "deadlines: make roundMinutes at least as long as clusterMinutes" }}
{{- end }}
{{- if and $values.networkPolicy.enabled (not $values.networkPolicy.egress) }}
{{- $problems = append $problems "networkPolicy.egress: list the management API, the clusters and the bucket" }}
{{- end }}
{{- $sets := dict "playbooks.set" $values.playbooks.set "clusters.defaults.set" ($values.clusters.defaults | default dict).set }}
{{- range $cluster, $settings := $values.clusters.settings }}
{{- $_ := set $sets (printf "clusters.settings.%s.set" $cluster) ($settings | default dict).set }}
{{- end }}
{{- range $path, $set := $sets }}
{{- range $key, $each := $set }}
{{- range $name, $value := ternary $each (dict $key $each) (kindIs "map" $each) }}
{{- if include "firedrill.isSecret" (list (splitList "." $name | last) (toString $value)) }}
{{- $problems = append $problems (printf "%s: remove %q, because a ConfigMap would hold it in clear text. Add it to env with valueFrom.secretKeyRef, and read that variable in your playbook's command" $path $name) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if $problems }}
{{- fail (printf "correct these values:\n- %s" (join "\n- " $problems)) }}
{{- end }}
{{- $fleet := pick $values "clusters" "playbooks" "waves" "continueAfterFailedWave" "deadlines" "freeze" "approvals" "overdueAfter" }}
{{- $own := dict "name" (include "firedrill.name" .) "namespace" .Release.Namespace "image" (include "firedrill.image" .) "reports" $values.reports.url }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "firedrill.name" . }}
  labels:
    {{- include "firedrill.labels" . | nindent 4 }}
data:
  fleet.yaml: {{ dict "apiVersion" "firedrill.dev/v1" "kind" "Fleet" "spec" (merge $own $fleet) | toPrettyJson | quote }}
  job.json: {{ include "firedrill.wave" . | fromYaml | toJson | quote }}
  {{- with $values.freeze.calendar }}
  freeze.ics: {{ quote . }}
  {{- end }}
  {{- with $values.approvals.allowedSigners }}
  allowed_signers: {{ quote . }}
  {{- end }}
