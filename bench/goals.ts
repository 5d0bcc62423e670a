// The speed goals, each for a wait that a user feels. All other benchmarks are plain measurements.

export interface Goal {
  /** The name of the benchmark's result. */
  readonly name: string;
  readonly waitsFor: string;
  /** The largest acceptable median ratio to the peer. */
  readonly maxRatio: number;
}

export const GOALS: readonly Goal[] = [
  { name: "demo", waitsFor: "The demo", maxRatio: 1 },
  { name: "validate one playbook", waitsFor: "Validating a playbook", maxRatio: 4 },
  { name: "member crash", waitsFor: "A whole drill on local etcd", maxRatio: 1.25 },
  { name: "go to the fault", waitsFor: "The fault, after an exercise's go", maxRatio: 1 },
  { name: "event to page", waitsFor: "An event on the live page", maxRatio: 1 },
  { name: "drain 20 pods, maxUnavailable 1", waitsFor: "A node's drain", maxRatio: 0.15 },
  { name: "status of a silent cluster", waitsFor: "`status` during an outage", maxRatio: 1.5 },
  { name: "a chart to a verdict", waitsFor: "A pull request's verdict", maxRatio: 1.15 },
  {
    name: "an upgrade, until its old pods are gone",
    waitsFor: "An upgrade's verdict",
    maxRatio: 1.4,
  },
  { name: "custom dump of 1024 MB", waitsFor: "A database backup's rehearsal", maxRatio: 1.5 },
  { name: "rebuild", waitsFor: "A cluster's rebuild", maxRatio: 1.5 },
  {
    name: "lose each node and zone of 100 nodes and 3,000 pods",
    waitsFor: "A prediction",
    maxRatio: 2,
  },
];
