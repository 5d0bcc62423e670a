# yaml-language-server: $schema=../schema/playbook.schema.json
# A database on virtual machines, with no cluster. Put in your own commands, then:
#   firedrill target add orders --standalone --environment staging
#   firedrill plan --target standalone:orders --out plan.json --set allowDataLoss=true database-failover.yaml
apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: database-failover
  title: The database's primary stops
spec:
  parameters:
    host: { type: string, default: orders.db.example, description: The address that applications write to. }
    primary: { type: string, default: db-1.example, description: The primary's machine. }
    allowDataLoss: { type: boolean, default: false, description: "Accept that real writes may be lost. Required, except on a disposable target." }
  probes:
    rows: { type: postgres-ledger, host: "${{ parameters.host }}", database: orders, user: drill, passwordVariable: PGPASSWORD, every: 1s, deadline: 2s }
  objectives:
    - { id: writes-back, rto: 1m, probes: [rows] }
    - { id: rows-kept, rpo: 0 writes, probes: [rows] }
  guards: { allowDataLoss: "${{ parameters.allowDataLoss }}" }
  method:
    - name: Stop the primary
      drill: command
      with:
        argv: [ssh, "${{ parameters.primary }}", sudo systemctl stop patroni]
        undo: [ssh, "${{ parameters.primary }}", sudo systemctl start patroni]
        effect: { argv: [ssh, "${{ parameters.primary }}", "! systemctl is-active patroni"] }
      # A replica has to take over: starting the primary again doesn't count.
      goal: survive
      hold: until-recovered
