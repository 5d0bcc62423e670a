# yaml-language-server: $schema=../schema/playbook.schema.json
# k6 sends the requests, and Firedrill counts them. Put in your own commands, then:
#   firedrill target add shop --standalone --environment staging
#   firedrill plan --target standalone:shop --out plan.json k6-load.yaml
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: k6-load
  title: A web server stops under load
spec:
  parameters:
    url: { type: string, default: "https://shop.example/", description: What k6 asks for. }
    server: { type: string, default: web-1.example, description: One of the machines behind that address. }
  probes:
    customers:
      type: command
      format: k6
      argv: [k6, run, --quiet, --no-usage-report, --address=, --out, json=-, --env, "URL=${{ parameters.url }}", k6-load.js]
      every: 200ms
      deadline: 2s
  objectives:
    - { id: served, availability: 95%, probes: [customers] }
  method:
    - name: Stop one web server
      drill: command
      with:
        argv: [ssh, "${{ parameters.server }}", sudo systemctl stop nginx]
        undo: [ssh, "${{ parameters.server }}", sudo systemctl start nginx]
        effect: { argv: [ssh, "${{ parameters.server }}", "! systemctl is-active nginx"] }
      hold: 1m
