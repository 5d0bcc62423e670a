# yaml-language-server: $schema=../schema/playbook.schema.json
# Counts the accepted writes that an HTTP API loses when all its pods are killed.
# Adapt the three requests, and aim them at a collection that only the drill uses: "clean" deletes it.
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: http-ledger
  title: All pods of an API are killed
spec:
  parameters:
    namespace: { type: string, default: shop, description: The namespace of the Service "api" and the Secret "api-login". }
    selector: { type: string, default: app=api, description: The pods that hold the data. }
    image: { type: string, default: "curlimages/curl:8.11.1", description: An image with sh and curl. }
    allowDataLoss: { type: boolean, default: false, description: "Accept that real writes may be lost. Required, except on a disposable target." }
  probes:
    rows:
      type: command-ledger
      image: ${{ parameters.image }}
      namespace: ${{ parameters.namespace }}
      env: { URL: "http://api:8080/lists/firedrill", TOKEN: { secret: api-login, key: token } }
      # Only 201 is an acknowledgement: curl -f accepts a redirect too. -H @- keeps the token out of the process list.
      write: [sh, -c, 'test "$(echo "Authorization: Bearer $TOKEN" | curl -s -H @- -o /dev/null -w "%{http_code}" -X PUT "$URL/$0")" = 201']
      list: [sh, -c, 'echo "Authorization: Bearer $TOKEN" | curl -fs -H @- "$URL"']
      clean: [sh, -c, 'echo "Authorization: Bearer $TOKEN" | curl -fs -H @- -X DELETE "$URL"']
      every: 500ms
      deadline: 3s
    customers: false
  objectives:
    - { id: writes-back, rto: 2m, probes: [rows] }
    - { id: rows-kept, rpo: 0 writes, probes: [rows] }
  guards: { allowDataLoss: "${{ parameters.allowDataLoss }}" }
  method:
    - drill: pod-kill
      with: { namespace: "${{ parameters.namespace }}", selector: "${{ parameters.selector }}", pods: all, gracePeriod: 1 }
