// Terms used in playbooks and reports, for `firedrill explain` and the generated page.

const GLOSSARY: Readonly<Record<string, string>> = {
  aborted: "The run was stopped before it finished.",
  advice:
    "What to do about a problem. Reports print it as the next step. In JSON, it is also called hint, cure or fix.",
  approval: "A second person's signature on a plan. It is valid for one run or exercise.",
  assertion: "A check of the target's state before, during or after a fault.",
  "auto-undo timer":
    "A timer that is armed before each fault. If the runner has not undone the fault by the step's deadline, the timer does. It also undoes simple faults soon after the runner dies. The plan shows where and when it runs.",
  baseline:
    "How long probes run before the first fault. For `firedrill check`: a file of accepted findings.",
  "blind drill": "A run that hides the fault from the people who have to repair it.",
  bystander:
    "A workload that must stay within the playbook's limits, although the fault need not reach it.",
  canary:
    "A small object, such as a pod or ConfigMap, that Firedrill creates to measure with and deletes afterwards.",
  deadline:
    "For a step: when its auto-undo timer fires at the latest. For a probe: how long a request may take.",
  digest: "The hash of a plan. An approval signs it, and a run is refused if it no longer matches.",
  disposable: "A cluster that you can afford to lose. Drills on it need no plan or approval.",
  dose: "One strength of a fault that `rise` increases step by step.",
  drill: "One kind of fault or procedure, with its undo and the check that it took effect.",
  environment:
    "What a target is used for: disposable, staging or production. It decides which guards apply.",
  exercise: "Several drills on one target, with one plan, one approval and one report.",
  failed:
    "The run missed an objective, failed a check, or found damaged data or a service that did not recover.",
  fault: "What a drill breaks on purpose, such as a killed process or a cut network.",
  fence: "To stop a database or node from writing, so that another can safely take over.",
  finding:
    "Something to follow up: a weak spot from `firedrill check`, or a problem that a run showed.",
  fleet: "Clusters that the Helm chart drills on a schedule. One pass over them is a round.",
  "freeze window": "A period in which no drill may run.",
  guard: "A condition that refuses a run, or stops and undoes it.",
  guardian: "A process on the runner's machine that acts as the auto-undo timer where no node can.",
  harm: "An outage, failed requests, a lost heartbeat, or lost, changed or unchecked data. An objective judges it, or the playbook accepts it.",
  headline: "The first sentences of a report, which say what happened to the service.",
  hold: "How long a fault lasts: a fixed time, or until the service has recovered.",
  home: "The folder in which Firedrill keeps its state. FIREDRILL_HOME sets it.",
  inconclusive:
    "Neither passed nor failed: the fault was not confirmed, or the measurement cannot decide.",
  journal:
    "events.jsonl: everything that a run did and saw, as hash-chained lines. Reports are made from it.",
  kit: "The keys and configuration files that you need, besides a snapshot, to rebuild a cluster.",
  ledger: "ledger.jsonl: every attempt in a reports folder, refused ones too.",
  "ledger probe":
    "A probe that writes numbered rows to a database or volume, to count lost writes. It is unrelated to ledger.jsonl.",
  lifeline:
    "A service that people need for a repair, such as the login. It is watched, but not judged.",
  "not sampled": "Time for which a probe has no measurement. It can make a run inconclusive.",
  objective:
    "A limit that the run is judged by: RTO, RPO, availability, failed requests, latency, or the time until an alarm.",
  onlooker:
    "A deployed workload that a drill names neither in `workloads` nor in `bystanders`. It gets requests without a limit, and must recover by itself.",
  operator: "The person or job that runs a drill.",
  passed: "The fault was confirmed, and every objective and check was met.",
  plan: "What a run would do to a target, and how it would be undone. Staging and production need a saved one.",
  playbook: "A YAML file with the steps of a run and the objectives that judge it.",
  probe:
    "A request that is repeated on a fixed schedule. Recovery times are calculated from the responses.",
  profile: "A target's entry in firedrill.config.yaml.",
  quorum: "The majority of etcd's voting members. Without it etcd accepts no writes.",
  redundancy:
    "The spare members and processes that let a cluster survive the next failure. It often returns later than the service.",
  refused: "A guard kept the run from starting, and nothing was broken.",
  rehearsal: "A test restore of a backup into a temporary copy.",
  RPO: "Recovery point objective: the most acknowledged writes that may be lost, as a count or a span of time.",
  RTO: "Recovery time objective: the longest that recovery may take.",
  run: "One execution of a playbook on a target, with its own journal and report.",
  runbook:
    "Your own repair steps, in a Markdown file. People or Firedrill follow them during a run.",
  runner: "The Firedrill process that runs a drill, or the machine that it runs on.",
  "safety net": "Firedrill's undo of a fault that a runbook did not repair in time.",
  seal: "The packet filter that keeps a deployed application, or a rebuilt copy of a cluster, from reaching anything outside.",
  sentinel:
    "A client that writes numbered keys to etcd during a run. A write counts as lost if etcd acknowledged it but no longer has it.",
  site: "One of the two targets in a failover. The writer accepts writes, and the standby replicates them.",
  soak: "How long Firedrill keeps watching after recovery, before the final checks.",
  spared:
    "Not a target of the fault. A spared node, member or workload is expected to keep working, or to recover by itself.",
  standalone: "A target without a cluster, such as a database on virtual machines.",
  "steady state": "The checks that must pass before anything is broken.",
  store:
    "A database, cache or broker among an application's workloads. Firedrill can write test rows to it, and count those that are lost.",
  suite: "A YAML file that lists playbooks to run together.",
  target: "The cluster that is drilled: local processes, kind, or your own.",
  "throw-away":
    "A target that is destroyed when its run ends: `throwAway` in JSON. A disposable cluster may be kept.",
  undo: "The operations that end a fault. They are written to disk before the fault is injected.",
  victim: "A member, process, pod or node that a fault hits.",
};

/**
 * One-line definition of a term, ignoring case and separators; undefined if it is not in the
 * glossary.
 */
export function defineWord(typed: string): string | undefined {
  const plain = (word: string): string => word.toLowerCase().replace(/[-_ ]/g, "");
  return Object.entries(GLOSSARY)
    .find(([word]) => plain(word) === plain(typed))
    ?.join(": ");
}

export function glossaryTable(): string {
  return [
    "| word | meaning |",
    "|---|---|",
    ...Object.entries(GLOSSARY).map(([word, meaning]) => `| ${word} | ${meaning} |`),
  ].join("\n");
}
