apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: site-outage-example
  title: Cut a site off
spec:
  sites: { primary: {}, standby: {} }
  probes:
    rows: { type: site-ledger, service: shop/db, secret: shop/db-login, database: app }
  steadyState:
    - api-ready: {}
      site: standby
  objectives: [{ rto: 30s }, { rpo: 0 writes }]
  method:
    - name: Break it
      drill: site-outage
      site: primary
      with: { from: other-site }
      hold: 30s
    - name: Put it back
      undo: Break it
