# Alerts go nowhere: tests read them from /api/v2/alerts.
route: { receiver: none, group_wait: 1s, group_interval: 5s }
receivers: [{ name: none }]
