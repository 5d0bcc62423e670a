// Undo through the Kubernetes API, by the control plane nodes' own kubectl. All of them and the guardian do it at once, so each write depends on the
// step's mark and on the version that was read, as in targets/kube.

import {
  FENCE_LABEL,
  LABELS_ANNOTATION,
  REPLICAS_ANNOTATION,
  STEP_LABEL,
  UNLABELLED_LABEL,
  WEBHOOKS_ANNOTATION,
} from "../../../core/kube/client.ts";
import { OUT_OF_SERVICE } from "../../../core/kube/objects.ts";
import type { Layout } from "../../../nodes/layouts/layout.ts";

/** Another step's timer may still be bringing the API back. Less than a disarm waits for a timer that fires. */
const RETRY_S = 240;
/** As long as the runner waits for a fenced node to be ready. */
const READY_S = 90;

/** Defines `dm_kubectl`. */
export function kubectlFunction({ paths }: Layout): string {
  return `dm_kubectl() { ${paths.kubectl} --kubeconfig ${paths.adminKubeconfigs[0]} --request-timeout 15s "$@"; }`;
}

/** `dm_api FUNCTION ARGUMENTS` repeats one of the others until it works. Those that read print nothing for an object that is gone or lacks the mark. */
export const API_FUNCTIONS: string = `
dm_api() {
  until said=$("$@" 2>&1); do
    [ "$(dm_seconds)" -lt ${RETRY_S} ] || { echo "$said"; return 1; }
    sleep 2
  done
}
dm_kube() { dm_kubectl --cache-dir "$fd_dir/cache" --namespace "\${namespace:-default}" "$@"; }
# RESOURCE NAME SELECTOR TEMPLATE: prints the version, then the template.
dm_read() {
  dm_kube get "$1" --field-selector "metadata.name=$2" --selector "$3" -o "go-template={{range .items}}{{.metadata.resourceVersion}} $4{{end}}"
}
# RESOURCE NAME LABELS ANNOTATIONS MORE: fails if the object has changed since $found was read.
dm_patch() {
  dm_kube patch "$1" "$2" -p "$(printf '{"metadata":{"resourceVersion":"%s","labels":{%s},"annotations":{%s}}%s}' "\${found%% *}" "$3" "$4" "\${5:+,$5}")"
}
dm_delete() {
  name=$1
  shift
  for each in "$@"; do dm_kube delete "$each" "$name" --ignore-not-found --wait=false || return 1; done
}
dm_uncordon() {
  found=$(dm_read nodes "$1" "${STEP_LABEL}=$2" '') || return 1
  [ -z "$found" ] || dm_patch nodes "$1" '"${STEP_LABEL}":null' '' '"spec":{"unschedulable":null}'
}
dm_scale_back() {
  namespace=$1 spec=
  found=$(dm_read "$2" "$3" '' '{{.spec.replicas}} {{range $key, $_ := .metadata.labels}}{{$key}} {{end}}{{range $key, $_ := .metadata.annotations}}{{$key}} {{end}}') || return 1
  case $found in *" ${STEP_LABEL} "*|*" ${REPLICAS_ANNOTATION} "*) ;; *) return 0 ;; esac
  case \${found#* } in "0 "*) spec='"spec":{"replicas":'$4'}' ;; esac
  dm_patch "$2" "$3" '"${STEP_LABEL}":null' '"${REPLICAS_ANNOTATION}":null' "$spec"
}
# NODE TAG KEY [VALUE]: a step takes one label from a node, so its marks go with that one.
dm_label_back() {
  found=$(dm_read nodes "$1" "${UNLABELLED_LABEL}=$2" '{{range $key, $_ := .metadata.labels}}{{$key}} {{end}}') || return 1
  case $found in '') return 0 ;; *" $3 "*) label= ;; *) label=$(printf ',"%s":"%s"' "$3" "$4") ;; esac
  dm_patch nodes "$1" '"${UNLABELLED_LABEL}":null'"$label" '"${LABELS_ANNOTATION}":null'
}
dm_unfence() {
  found=$(dm_read nodes "$1" "${FENCE_LABEL}=$2" '{{range .status.conditions}}{{.type}}={{.status}} {{end}}{{range $at, $_ := .spec.taints}}{{.key}}={{.value}}@{{$at}} {{end}}') || return 1
  case $found in '') return 0 ;; *" Ready=True "*) ;; *) [ "$(dm_seconds)" -ge ${READY_S} ] || return 1 ;; esac
  taint=
  for each in $found; do
    case $each in "${OUT_OF_SERVICE}=$2@"*) taint=',{"op":"remove","path":"/spec/taints/'\${each##*@}'"}' ;; esac
  done
  dm_kube patch nodes "$1" --type json -p '[{"op":"test","path":"/metadata/resourceVersion","value":"'"\${found%% *}"'"},
    {"op":"remove","path":"/metadata/labels/${FENCE_LABEL.replace("/", "~1")}"}'"$taint]"
}
# Sets $hooks to words NAME,POLICY,SECONDS,NAMESPACE/SERVICE and $noted to what stands between the braces of our annotation.
dm_read_webhooks() {
  found=$(dm_read "$1" "$2" '' '{{range .webhooks}}{{.name}},{{.failurePolicy}},{{.timeoutSeconds}},{{with .clientConfig.service}}{{.namespace}}/{{.name}}{{end}} {{end}}|{{with .metadata.annotations}}{{with index . "${WEBHOOKS_ANNOTATION}"}}{{.}}{{end}}{{end}}') || return 1
  hooks=\${found#* } list=
  hooks=\${hooks%%|*}
  noted=$(printf %s "\${found#*|}" | tr -cd 'A-Za-z0-9.:,"-')
}
dm_webhook() {
  IFS=, read -r hook policy seconds service <<END
$1
END
}
dm_set_webhook() { list=$(printf '%s{"name":"%s","failurePolicy":"%s","timeoutSeconds":%d}' "\${list:+$list,}" "$hook" "$1" "$2"); }
# RESOURCE NAME TAG WEBHOOKS
dm_open_webhooks() {
  dm_read_webhooks "$1" "$2" || return 1
  for each in $hooks; do
    dm_webhook "$each"
    case "$policy $4 " in Fail*" $hook "*) ;; *) continue ;; esac
    dm_set_webhook Ignore 1
    noted=$(printf '%s"%s":%s' "\${noted:+$noted,}" "$hook" "$seconds")
  done
  noted=$(printf %s "$noted" | sed 's/"/\\\\"/g')
  [ -z "$list" ] || dm_patch "$1" "$2" '"${STEP_LABEL}":"'"$3"'"' '"${WEBHOOKS_ANNOTATION}":"{'"$noted"'}"' '"webhooks":['"$list]"
}
dm_close_webhooks() {
  dm_read_webhooks "$1" "$2" || return 1
  [ -n "$noted" ] || return 0
  for each in $hooks; do
    dm_webhook "$each"
    key='"'$hook'":'
    case "$policy $seconds $noted" in "Ignore 1 "*"$key"*) ;; *) continue ;; esac
    [ -z "$service" ] || dm_answered "$service" || { echo "service $service has no ready endpoint"; return 1; }
    seconds=\${noted##*"$key"}
    dm_set_webhook Fail "\${seconds%%,*}"
  done
  dm_patch "$1" "$2" '"${STEP_LABEL}":null' '"${WEBHOOKS_ANNOTATION}":null' '"webhooks":['"$list]"
}
dm_answered() (
  namespace=\${1%/*}
  dm_kube get endpointslices --selector "kubernetes.io/service-name=\${1#*/}" \\
    -o 'go-template={{range .items}}{{range .endpoints}}{{println .conditions.ready}}{{end}}{{end}}' | grep -qv false
)`;
