// Generated from the probe kinds by `npm run generate`. Don't edit.
import type { ProbeTraits } from "./probe.ts";

export const PROBE_TRAITS: Readonly<Record<string, ProbeTraits>> = {
  "api-read": {
    "measures": "api",
    "answeredBy": "api",
    "subject": "API",
    "label": {
      "say": "Kubernetes API reads"
    },
    "explanation": {
      "say": "reads from the Kubernetes API"
    }
  },
  "api-write": {
    "measures": "api",
    "answeredBy": "api",
    "subject": "API",
    "label": {
      "say": "Kubernetes API writes"
    },
    "explanation": {
      "say": "writes to the Kubernetes API"
    }
  },
  "command": {
    "measures": "application",
    "sampledBy": "feed"
  },
  "command-ledger": {
    "measures": "data"
  },
  "controller-reconcile": {
    "measures": "other",
    "subject": {
      "say": "Kubernetes controllers"
    },
    "label": {
      "say": "Kubernetes controllers"
    },
    "explanation": {
      "say": "whether Kubernetes acts on changes"
    }
  },
  "dns": {
    "measures": "other",
    "label": {
      "say": "DNS lookups"
    }
  },
  "etcd-read": {
    "measures": "other",
    "answeredBy": "etcd",
    "subject": {
      "say": "etcd reads"
    },
    "label": {
      "say": "etcd reads"
    },
    "explanation": {
      "say": "reads from the cluster's database"
    }
  },
  "etcd-redundancy": {
    "measures": "redundancy",
    "answeredBy": "etcd",
    "label": {
      "say": "etcd members"
    },
    "explanation": {
      "say": "red while a spare is missing, which is not an outage"
    }
  },
  "etcd-status": {
    "measures": "internals",
    "answeredBy": "etcd",
    "label": {
      "say": "etcd status calls"
    }
  },
  "etcd-watch": {
    "measures": "other",
    "answeredBy": "etcd",
    "label": {
      "say": "etcd watches"
    }
  },
  "etcd-write": {
    "measures": "other",
    "answeredBy": "etcd",
    "subject": {
      "say": "etcd writes"
    },
    "label": {
      "say": "etcd writes"
    },
    "explanation": {
      "say": "writes to the cluster's database"
    }
  },
  "http": {
    "measures": "application"
  },
  "kube-redundancy": {
    "measures": "redundancy",
    "label": {
      "say": "Control plane, nodes and pods"
    },
    "explanation": {
      "say": "red while a spare is missing, which is not an outage"
    }
  },
  "kubeconfig": {
    "measures": "other",
    "label": {
      "say": "Logins to the cluster"
    }
  },
  "mysql-ledger": {
    "measures": "data",
    "apiDetour": "port-forward",
    "label": {
      "say": "Database writes"
    }
  },
  "pod-network": {
    "measures": "other",
    "apiDetour": "proxy",
    "label": {
      "say": "Traffic between pods"
    }
  },
  "pod-schedulable": {
    "measures": "other",
    "label": {
      "say": "Scheduling of new pods"
    },
    "explanation": {
      "say": "whether new pods get a node"
    }
  },
  "postgres-ledger": {
    "measures": "data",
    "apiDetour": "port-forward",
    "label": {
      "say": "Database writes"
    }
  },
  "service": {
    "measures": "application",
    "sampledBy": "feed",
    "subject": {
      "say": "application{@subject}"
    }
  },
  "site-ledger": {
    "measures": "data",
    "sampledBy": "runner",
    "label": {
      "say": "Database writes"
    }
  },
  "tcp": {
    "measures": "application"
  },
  "volume-ledger": {
    "measures": "other",
    "label": {
      "say": "Volume writes"
    }
  },
  "watch-delivery": {
    "measures": "other",
    "answeredBy": "api",
    "subject": {
      "say": "Kubernetes watches"
    },
    "label": {
      "say": "Kubernetes watches"
    },
    "explanation": {
      "say": "whether clients hear of changes"
    }
  },
  "workload-ready": {
    "measures": "replicas",
    "subject": {
      "say": "some replicas"
    },
    "label": {
      "say": "Workloads"
    },
    "explanation": {
      "say": "whether the applications' replicas are ready"
    }
  }
};
