apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: primary-lost-example
  title: Lose a database's primary
spec:
  requires: { kubernetes: {} }
  probes:
    rows:
      {
        type: postgres-ledger,
        service: shop/db-rw,
        secret: shop/db-app,
        database: app,
        every: 250ms,
        deadline: 2s,
      }
  objectives: [{ rto: 1m }, { rpo: 0 writes }]
  method:
    - name: Kill the primary
      drill: primary-lost
      with: { namespace: shop, selector: "cnpg.io/cluster=db,cnpg.io/podRole=instance" }
