# Undo through the Kubernetes API. test/e2e/kube-undo-contract.test.ts keeps it in step with operations/kube.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_dir.

dm_api() {
  until said=$("$@" 2>&1); do
    [ "$(dm_seconds)" -lt __RETRY_S__ ] || { echo "$said"; return 1; }
    sleep 2
  done
}
dm_kube() { dm_kubectl --cache-dir "$fd_dir/cache" --namespace "${namespace:-default}" "$@"; }
# RESOURCE NAME SELECTOR TEMPLATE: prints the version, then the template.
dm_read() {
  dm_kube get "$1" --field-selector "metadata.name=$2" --selector "$3" -o "go-template={{range .items}}{{.metadata.resourceVersion}} $4{{end}}"
}
# RESOURCE NAME LABELS ANNOTATIONS MORE: fails if the object has changed since $found was read.
dm_patch() {
  dm_kube patch "$1" "$2" -p "$(printf '{"metadata":{"resourceVersion":"%s","labels":{%s},"annotations":{%s}}%s}' "${found%% *}" "$3" "$4" "${5:+,$5}")"
}
dm_delete() {
  name=$1
  shift
  for each in "$@"; do dm_kube delete "$each" "$name" --ignore-not-found --wait=false || return 1; done
}
dm_uncordon() {
  found=$(dm_read nodes "$1" "__STEP_LABEL__=$2" '') || return 1
  [ -z "$found" ] || dm_patch nodes "$1" '"__STEP_LABEL__":null' '' '"spec":{"unschedulable":null}'
}
dm_scale_back() {
  namespace=$1 spec=
  found=$(dm_read "$2" "$3" '' '{{.spec.replicas}} {{range $key, $_ := .metadata.labels}}{{$key}} {{end}}{{range $key, $_ := .metadata.annotations}}{{$key}} {{end}}') || return 1
  case $found in *" __STEP_LABEL__ "*|*" __REPLICAS_ANNOTATION__ "*) ;; *) return 0 ;; esac
  case ${found#* } in "0 "*) spec='"spec":{"replicas":'$4'}' ;; esac
  dm_patch "$2" "$3" '"__STEP_LABEL__":null' '"__REPLICAS_ANNOTATION__":null' "$spec"
}
# NODE TAG KEY [VALUE]: a step removes only one label per node, so restoring it also clears the step's marks.
dm_label_back() {
  found=$(dm_read nodes "$1" "__UNLABELLED_LABEL__=$2" '{{range $key, $_ := .metadata.labels}}{{$key}} {{end}}') || return 1
  case $found in '') return 0 ;; *" $3 "*) label= ;; *) label=$(printf ',"%s":"%s"' "$3" "$4") ;; esac
  dm_patch nodes "$1" '"__UNLABELLED_LABEL__":null'"$label" '"__LABELS_ANNOTATION__":null'
}
dm_unfence() {
  found=$(dm_read nodes "$1" "__FENCE_LABEL__=$2" '{{range .status.conditions}}{{.type}}={{.status}} {{end}}{{range $at, $_ := .spec.taints}}{{.key}}={{.value}}@{{$at}} {{end}}') || return 1
  case $found in '') return 0 ;; *" Ready=True "*) ;; *) [ "$(dm_seconds)" -ge __READY_S__ ] || return 1 ;; esac
  taint=
  for each in $found; do
    case $each in "__OUT_OF_SERVICE__=$2@"*) taint=',{"op":"remove","path":"/spec/taints/'${each##*@}'"}' ;; esac
  done
  dm_kube patch nodes "$1" --type json -p '[{"op":"test","path":"/metadata/resourceVersion","value":"'"${found%% *}"'"},
    {"op":"remove","path":"/metadata/labels/__FENCE_LABEL_POINTER__"}'"$taint]"
}
# Sets $hooks to words of the form NAME,POLICY,SECONDS,NAMESPACE/SERVICE, and $noted to Firedrill's annotation without its braces.
dm_read_webhooks() {
  found=$(dm_read "$1" "$2" '' '{{range .webhooks}}{{.name}},{{.failurePolicy}},{{.timeoutSeconds}},{{with .clientConfig.service}}{{.namespace}}/{{.name}}{{end}} {{end}}|{{with .metadata.annotations}}{{with index . "__WEBHOOKS_ANNOTATION__"}}{{.}}{{end}}{{end}}') || return 1
  hooks=${found#* } list=
  hooks=${hooks%%|*}
  noted=$(printf %s "${found#*|}" | tr -cd 'A-Za-z0-9.:,"-')
}
dm_webhook() {
  IFS=, read -r hook policy seconds service <<END
$1
END
}
dm_set_webhook() { list=$(printf '%s{"name":"%s","failurePolicy":"%s","timeoutSeconds":%d}' "${list:+$list,}" "$hook" "$1" "$2"); }
# RESOURCE NAME TAG WEBHOOKS
dm_open_webhooks() {
  dm_read_webhooks "$1" "$2" || return 1
  for each in $hooks; do
    dm_webhook "$each"
    case "$policy $4 " in Fail*" $hook "*) ;; *) continue ;; esac
    dm_set_webhook Ignore 1
    noted=$(printf '%s"%s":%s' "${noted:+$noted,}" "$hook" "$seconds")
  done
  noted=$(printf %s "$noted" | sed 's/"/\\"/g')
  [ -z "$list" ] || dm_patch "$1" "$2" '"__STEP_LABEL__":"'"$3"'"' '"__WEBHOOKS_ANNOTATION__":"{'"$noted"'}"' '"webhooks":['"$list]"
}
dm_close_webhooks() {
  dm_read_webhooks "$1" "$2" || return 1
  [ -n "$noted" ] || return 0
  for each in $hooks; do
    dm_webhook "$each"
    key='"'$hook'":'
    case "$policy $seconds $noted" in "Ignore 1 "*"$key"*) ;; *) continue ;; esac
    [ -z "$service" ] || dm_answered "$service" || { echo "service $service has no ready endpoint"; return 1; }
    seconds=${noted##*"$key"}
    dm_set_webhook Fail "${seconds%%,*}"
  done
  dm_patch "$1" "$2" '"__STEP_LABEL__":null' '"__WEBHOOKS_ANNOTATION__":null' '"webhooks":['"$list]"
}
dm_answered() (
  namespace=${1%/*}
  dm_kube get endpointslices --selector "kubernetes.io/service-name=${1#*/}" \
    -o 'go-template={{range .items}}{{range .endpoints}}{{println .conditions.ready}}{{end}}{{end}}' | grep -qv false
)
