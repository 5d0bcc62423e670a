release: 1
# Stores stay on this node, because the test bed's volumes don't move.
node: ""

web:
  enabled: false
  # "add" keeps the old column, and "rename" doesn't. "wipe" also deletes all rows, and "fail" fails.
  migration: add
  sessionKey: first
  # The query of a CronJob. Empty: there is none.
  report: ""
  refusesNewerSchema: false
  hasReleaseInSelector: false

postgres:
  enabled: false
  restarts: false
  keepsPassword: true
  # Empty: an emptyDir.
  claim: data

redis:
  enabled: false
  appendOnly: "yes"
  # Release 2 moves to a replica: "waiting" until it has caught up, or "at-once".
  promotion: ""
