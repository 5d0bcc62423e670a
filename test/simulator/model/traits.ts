// How the model behaves. A test plants a weakness by changing one of these.

/** The defaults of etcd and Kubernetes, where they have one. */
export const HEALTHY = {
  /** An election takes one to two of these. */
  electionTimeoutMs: 1000,
  apiStartMs: 3000,
  /** Until the balancer takes a failing API server out. */
  balancerCheckMs: 2000,
  leaseMs: 15_000,
  nodeGraceMs: 40_000,
  /** Until pods leave a lost node. The shipped limits assume less than Kubernetes' 5 min. */
  tolerationMs: 30_000,
  podStartMs: 2000,
  /** Until a database's operator promotes a replica. */
  promotionMs: 10_000,
  /** Rows younger than this are lost with their primary. */
  replicationLagMs: 0,
};

export type Traits = Readonly<typeof HEALTHY>;
