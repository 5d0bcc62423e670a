// The promises of docs/explanation/trust.md, each with its method and its limits.

export interface Claim {
  readonly title: string;
  /** Files in prove/results, keyed by cluster. */
  readonly results: Readonly<Record<string, string>>;
  readonly method: readonly string[];
  readonly limits: readonly string[];
  /** Makes the result from the figures of all results. The default is the first figure. */
  readonly summarize?: (figures: readonly string[]) => string;
  /** Judges a goal that the proof reports, but doesn't fail for. */
  readonly isMissed?: (figures: readonly string[]) => boolean;
  /** Follows "Met, but". `limits` explains it. */
  readonly caveat?: string;
}

/** Adds up the figures' "N of M WHAT". */
function addUp(figures: readonly string[], what: string): string {
  const matches = [...figures.join("\n").matchAll(new RegExp(`(\\d+) of (\\d+) ${what}`, "g"))];
  if (matches.length === 0) throw new Error(`no figure says "N of M ${what}"`);
  const sum = (group: number): number =>
    matches.reduce((total, match) => total + Number(match[group]), 0);
  return `${sum(1)} of ${sum(2)} ${what}`;
}

function summarizePairs(figures: readonly string[]): string {
  return `${addUp(figures, "healthy runs passed")}; ${addUp(figures, "twins failed")}`;
}

function findTimingMisses(figures: readonly string[]): readonly string[] {
  return [...figures.join("\n").matchAll(/([\d.]+) at p99 \(goal ([\d.]+)\)/g)]
    .filter(([, p99, goal]) => Number(p99) > Number(goal))
    .map(([, p99, goal]) => `off by ${p99} probe intervals at p99 (goal ${goal})`);
}

export const CLAIMS: readonly Claim[] = [
  {
    title: "A drill fails when the weakness is there",
    results: {
      kind: "detects-real-kind-managed-node-apiserver",
      kubeadm: "detects-real-kubeadm",
      "kubeadm, further pairs": "detects-real-kubeadm-node-drain-etcd-a-key",
      etcd: "detects-real-etcd",
      PostgreSQL: "detects-real-postgres",
    },
    summarize: (figures) => `${summarizePairs(figures)} or were refused`,
    caveat: "missed on a starved machine",
    method: [
      "`npm run prove:detects -- --on real` runs a shipped playbook, or `rehearse-backup`, twice against real programs.",
      "A healthy system must pass. Its twin has a weakness from a public report, and must fail because of that weakness.",
      "On kind, the cluster's timers and some limits are shortened.",
    ],
    limits: [
      "**Unseen weaknesses are often missed:** on kubeadm and k3s, between 1 and 3 of every 6 got the right verdict with its cause, and `check` found between 0 and 3.",
      "**On a starved machine, healthy systems can fail**, as 2 of 3 did on kind. The result leaves those runs out.",
      "None of the result's misses is a false pass.",
      "It covers 16 of the 18 pairs for kubeadm, counts two of them twice, and includes one twin that the playbook was changed to find.",
      "If a cluster can't pull the image of Firedrill's probe, the probe sends no requests, which can hide an outage.",
      "The drills for pod loss, DNS, zones, database failovers and Velero have only simulated results.",
    ],
  },
  {
    title: "Listed playbooks find their weakness, in a simulator",
    results: { "": "detects" },
    summarize: summarizePairs,
    method: [
      "`npm run prove:detects` runs the playbooks that `firedrill list` shows, and their close relatives, with their default limits.",
      "Each must pass on a healthy simulated cluster, and fail on its twin. CI repeats this for every commit.",
    ],
    limits: [
      "We chose each weakness with the playbook in view, so the result doesn't show what share of real weaknesses Firedrill finds.",
      "The simulator uses one model for all three database operators, and prepared results in place of backups.",
      "It can't run `monitoring/alarm-delivery`.",
    ],
  },
  {
    title: "A fault is undone, whatever happens to the runner",
    results: {
      "local etcd": "crash",
      "local Kubernetes": "crash-kubernetes",
      "local Kubernetes, timer alone": "crash-kubernetes-without-recover",
      kind: "crash-kind",
      "kind, timer alone": "crash-kind-without-recover",
      SSH: "crash-ssh",
      disks: "crash-disks",
      "two sites": "crash-sites",
    },
    summarize: (figures) =>
      `${addUp(figures, "restored")} on single clusters; across two sites, ${addUp(figures, "had exactly one writer")}, or none and said so`,
    caveat: "missed on a starved machine",
    method: [
      "`npm run prove:crash` interrupts the runner, the process that runs a drill, at an exact line of its journal or during `recover`.",
      "The runner gets SIGKILL, SIGTERM or Ctrl-C twice, or it loses its disk space, its reports folder or its connection.",
      "After `recover` or the auto-undo timer, etcdctl, kubectl, `/proc` and the machines' consoles must show the cluster as it was before, and another drill must pass.",
    ],
    limits: [
      "The results are random samples of all combinations of drill, moment and interruption. Drills across two sites get only SIGKILL and SIGTERM.",
      "On kind and by SSH, the test covers half of the drills. For the others, the test suites kill the runner while the fault is active.",
      "A restored cluster must answer reads within 700 ms, and on a starved machine 9 of 26 did not.",
      "The loss of the runner's whole machine is not tested, and [some faults then stay in place](../reference/auto-undo.md#what-undoes-each-fault).",
      "Database drills and backup rehearsals are not covered.",
    ],
  },
  {
    title: "Every crash point is restored, in a simulator",
    results: { "": "crash-simulator" },
    method: [
      "`npm run prove:crash -- --on simulator` runs the shipped playbooks with the real runner.",
      "It crashes the runner after each operation and after each event in its journal, except for samples and guards' findings. CI repeats this for every commit.",
    ],
    limits: [
      "The simulator has no shell scripts, kernels, SSH or timers on nodes, and doesn't model what happens inside a rebuild. Only its etcd is compared with the real program.",
      "Once a site is fenced or a repair has begun, people have to finish their runbook.",
      "A client writes from each crash on. Its writes may be lost only to the rollback of an upgrade whose last node had not passed its gate.",
    ],
  },
  {
    title: "Times have an error bar, and loss is counted",
    results: { "": "truth" },
    summarize: (figures) =>
      [
        `${addUp(figures, "outages")} within the error bar`,
        ...findTimingMisses(figures),
        ...figures.filter((figure) => figure.includes("writes removed")),
      ].join("; "),
    isMissed: (figures) => findTimingMisses(figures).length > 0,
    method: [
      "In `npm run prove:truth`, a server drops all requests for a random time, on an idle machine and on a busy one.",
      "A probe sends a request every 100 ms, and we compare the report with the server's own log. The goal is an error of at most one probe interval at the 99th percentile (p99).",
      "We also freeze the runner, whose missed time must count as neither outage nor uptime, and delete random writes from etcd, which must count as lost.",
    ],
    limits: [
      "A probe can't see a recovery until it sends its next request. A reported time can therefore be late by one probe interval, plus the duration of that request.",
    ],
  },
  {
    title: "Reports say what a client saw",
    results: { "": "truth-kind" },
    caveat: "can miss by chance",
    summarize: (figures) =>
      `${figures.filter((figure) => figure.includes("the client")).length} faults compared with an independent client`,
    method: [
      "In `npm run prove:truth -- --on kind`, an independent client sends 20 requests a second to two Services.",
      "The node that gets the fault runs the only pod of the first Service, and one of the two pods of the second.",
      "Firedrill and the client must agree on the share of failed requests within 5 percentage points. For the first Service, they must also agree on the start and the end of the outage within two probe intervals.",
    ],
    limits: [
      "When about half of the requests fail, chance alone can make the two shares miss the goal. The start and end of such a partial outage are not judged.",
      "A client on another node sees slightly different times.",
      "Service meshes, network policies, connections that are kept open and reused source ports are not covered.",
    ],
  },
  {
    title: "The application suite agrees with a client",
    results: { "": "applications" },
    summarize: ([first = ""]) => first.replace(/^in (\w+) blind trials/, "in $1 unseen sets"),
    method: [
      "`suites/application` runs on public applications, once healthy and once with a weakness. An independent client reaches each application as its users would.",
      "The goal is that no workload gets a false pass (✓).",
    ],
    limits: [
      "Five applications got a false pass, four of them because a default page answered while requests for data failed. Firedrill marks such a workload as partly tested, but the workload still passes unless `paths` names a better page.",
      "The scores were not measured again after the fixes for these misses. The applications' images are not in the repository, so no script repeats the test.",
      "Operators, volumes that are bound to a node, and Ingress controllers other than Traefik and Skipper are not covered.",
    ],
  },
  {
    title: "A team's own deployment gets a verdict",
    results: { "": "drafts" },
    summarize: (figures) => figures.join("; "),
    method: [
      "Following only the docs, an AI model drafts drills for six unseen applications with `firedrill init --deploy`, edits the drafts and runs them. An independent client checks each verdict.",
      "The goal is that four of the six get a true verdict in time.",
    ],
    limits: [
      "All six applications failed a drill, so the result says little about false passes.",
      "The time leaves out reading and editing the drafts, and one application stayed within the limit on lines only with a second `init`.",
      "No application had MySQL or an ingress controller, and no drill requested a page that reads the application's database.",
    ],
  },
  {
    title: "The upgrade drill agrees with a client",
    results: { "": "upgrades" },
    summarize: (figures) => figures.join("; "),
    method: [
      "`application/upgrade` runs six unseen cases from public charts and bug reports, each as a healthy upgrade and as a broken one. An independent client sends its own requests and writes meanwhile.",
      "`.ci/full kind release-pairs` repeats eight other pairs.",
    ],
    limits: [
      "The scores were not measured again after the fixes for their misses.",
      "A database's pause during an upgrade is shown, but doesn't fail the drill. A release that changes only a ConfigMap and replaces no pod passes, with that change listed as not checked.",
      "The images were rebuilt from packages, and a chart's old and new image held the same program. The bug reports were reproduced on our own small application.",
      "No case had Helm 3, MySQL 8, SQL replicas or operators. `.ci/full releases` runs our own cases for Helm 3, MySQL 8.4 and Argo Rollouts.",
    ],
  },
  {
    title: "A failed upgrade names its true cause",
    results: { "": "upgrade-causes" },
    summarize: (figures) => figures.join("; "),
    method: [
      "Following only the docs, an AI model upgrades six unseen public applications from one real version to the next, once healthy and once with a planted defect.",
      "Each has a suite with its own requests and a check, and an independent client uses it meanwhile.",
    ],
    limits: [
      "**The score is for light applications.** On six heavier ones, which have not been run again with the fixes, Firedrill had one false pass, one false alarm and one inconclusive result, and named only one true cause.",
      "The score was not measured again after the fix for its miss, and two of the causes that count as true named only the right object.",
      "The images were rebuilt from packages, and the model wrote most of the manifests.",
      "Firedrill tests a queue's worker only if you supply your own `check`. On a starved machine, a timeout may fail a healthy release.",
    ],
  },
  {
    title: "Predictions agree with what Kubernetes then does",
    results: { "": "predict" },
    caveat: "missed in one run",
    summarize: (figures) =>
      figures.filter((figure) => /answers on|called safe/.test(figure)).join("; "),
    method: [
      "`npm run prove:predict` generates random clusters with 3 to 9 simulated nodes, and 9 to 16 workloads with placement rules, volumes, priorities and disruption budgets.",
      "`check --from` predicts the loss or drain of a node or zone, and the real controller manager and scheduler then handle the same event.",
      'The answer "unknown" never counts as agreeing, and "may" does if the outcome is no worse.',
    ],
    limits: [
      "The test waits until all volume claims are bound. Without that wait, one workload was wrongly called safe, for a reason that is not confirmed.",
      "We wrote the generator knowing how predictions work, and use only one release of Kubernetes. The scheduler breaks ties at random, so results vary a little.",
      "The test doesn't cover predicted times, webhooks, attached volumes, autoscalers, pods of equal age, the loss of the control plane, or zones where eviction stops.",
    ],
  },
  {
    title: "The regression gate is quiet, and catches a slower election",
    results: { "": "gate" },
    caveat: "missed on a starved machine",
    summarize: ([first = ""]) => first.replace("in fives: ", ""),
    method: [
      "`npm run prove:gate` runs `etcd/leader-crash` many times, with etcd's usual election timeout and with twice that timeout.",
      "[The gate](../guides/slower-recovery.md) then judges 10,000 random draws of five runs against five. It should stay quiet when both sides have the same timeout, and catch the doubled one.",
      "`--count 0` repeats the draws on the stored runs.",
    ],
    limits: [
      "**On a starved machine, the gate caught only 74 %.** One slow run in a baseline of five can hide a regression, so prefer a baseline of 20 runs.",
      "The test doesn't cover other drills, or runs on CI machines.",
    ],
  },
  {
    title: "The tests notice when a safety rule is gone",
    results: { "": "mutations" },
    method: [
      "`npm run prove:mutations` has Stryker make one small change at a time, a *mutant*, to the safety rules in `prove/mutations/scope.ts`.",
      "A mutant is killed if a unit test or the simulator fails or hangs. It survives even if no test reaches it, or if it changes no behaviour. We leave out only the mutants that change wording.",
    ],
    limits: [
      "The score comes from a sample of the mutants, and is that sample's first score.",
      "Integration tests and real drills are not counted.",
      "Stryker doesn't change numbers, and doesn't remove single function calls.",
      "The code of the drills, the timing of recoveries and the shell scripts are not covered.",
    ],
  },
  {
    title: "Damaged input gets an explanation",
    results: { "": "fuzz" },
    method: [
      "`npm run prove:fuzz` damages valid files at random. Firedrill may refuse a file, but must not print a stack trace.",
      "A changed journal must fail verification, and a changed snapshot must not count as intact.",
    ],
    limits: [
      "Damaged Kubernetes objects are tested only with `check`, and not during a drill.",
      "The test doesn't cover a journal whose hash chain was recomputed after the edit.",
    ],
  },
  {
    title: "Nothing grows over many drills",
    results: { "local etcd": "soak", kind: "soak-kind" },
    caveat: "too short to tell on kind",
    summarize: (figures) => addUp(figures, "drills passed"),
    method: [
      "In `npm run prove:soak`, one Firedrill process runs four kinds of drill in turn, many times over.",
      "Its memory and its numbers of handles, threads, processes and files may grow by 30 %, to allow for garbage collection.",
    ],
    limits: [
      "The run on kind is too short to show whether its rise in memory is a slow leak.",
      "Drills of Kubernetes, and clusters that are reached by SSH, are not covered.",
    ],
  },
  {
    title: "Secrets stay out of reports, the terminal and arguments",
    results: { "": "secrets" },
    summarize: ([first = ""]) => first.replace(/ in \d+ files.*/, ""),
    method: [
      "`npm run prove:secrets` puts recognizable values into parameters, the environment, assignments in commands, the logins and queries of URLs, a kubeconfig, a credential plugin, private keys and a command's output.",
      "It then plans, runs, kills and recovers drills, and searches everything that Firedrill wrote or sent, including plans, packs, webhooks, the live page and the arguments of all processes.",
    ],
    limits: [
      "Firedrill recognizes a secret by its name or its shape. It masks a value of fewer than 8 characters only where the value is assigned.",
      "A secret that an undo needs stays in a private file in Firedrill's home, and with the auto-undo timer, until the fault is undone. One that you write into your own command is in that command's arguments.",
    ],
  },
];
