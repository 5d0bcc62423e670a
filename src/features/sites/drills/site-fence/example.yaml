apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: site-fence-example
  title: Fence the writer
spec:
  sites: { primary: {}, standby: {} }
  probes:
    rows: { type: site-ledger, service: shop/db, secret: shop/db-login, database: app }
  steadyState:
    - api-ready: {}
      site: standby
  objectives: [{ rto: 5m }, { rpo: 0 writes }]
  method:
    - name: Fence the writer
      drill: site-fence
      site: primary
      with: { argv: [./fence], check: [./is-fenced], lift: [./unfence] }
    - name: Promote the standby
      drill: site-switch
      site: standby
      with: { argv: [./promote] }
