# Deletes the old Nodes and their pods, a collection at a time. Kubernetes would wait a minute, and then delete the pods one by one.
# shellcheck shell=bash

node=$(hostname | tr '[:upper:]' '[:lower:]')
old='spec.nodeName!=,spec.nodeName!='$node
new delete --raw '/api/v1/nodes?fieldSelector=metadata.name!='"$node" >/dev/null
# A Node with a finalizer stays for a while, and would be given the new pods.
new delete nodes --field-selector 'metadata.name!='"$node" --timeout 90s || true
# A webhook that has no pod yet may refuse. Kubernetes then deletes those pods later.
for namespace in $(new get pods -A --field-selector "$old" --no-headers | awk '{ print $1 }' | sort -u); do
  new delete --raw "/api/v1/namespaces/$namespace/pods?gracePeriodSeconds=0&fieldSelector=$old" >/dev/null || true
done
