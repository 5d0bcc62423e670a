/**
 * What `firedrill list` shows first: by topic, a shipped playbook and the question that it answers.
 * A name with variants is shown as the first of its playbooks that fits the target.
 */
export const QUESTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Workloads and nodes": {
    "suites/application": "Do requests fail when my pods are disrupted?",
    "application/upgrade": "Does my next release fail requests or lose data?",
    "workloads/pod-loss": "Is a killed pod replaced in time?",
    "workloads/node-drain": "How long does a drain interrupt my service?",
    "node-down": "How soon do a dead node's pods run elsewhere?",
    "zone-down": "How soon do we recover without a zone?",
    "workloads/dns-outage": "How soon do we recover from a DNS outage?",
    "dependency-lost": "Do we recover from a provider's outage?",
  },
  "Control plane": {
    "apiserver-lost": "How soon do clients find another API server?",
    "kubernetes/api-outage": "Do pods come through an API outage intact?",
    "kubernetes/scheduler-crash": "Does a standby scheduler take over?",
    "etcd-leader-lost": "How long do writes stop without the leader?",
    "quorum-lost": "Does etcd recover from a lost quorum?",
    "network/leader-partition": "Do we survive a network partition?",
  },
  "Backups and data": {
    "etcd/snapshot": "Does a snapshot of etcd restore?",
    "kubernetes/restore": "How long does a full restore take?",
    "data/velero-restore": "Does last night's Velero backup restore?",
    "database-failover": "Does a database failover lose rows?",
  },
  Operations: {
    "monitoring/alarm-delivery": "Does an alert reach the person on call?",
    "maintenance/certificate-renewal": "Is the API back soon after new certificates?",
    "maintenance/upgrade-rehearsal": "Will the next upgrade work?",
    "nodes/cold-start": "Does everything start after a power cut?",
  },
};
