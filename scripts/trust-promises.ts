// The promises of docs/explanation/trust.md, each with its method and its limits.

export interface Claim {
  readonly title: string;
  /** Files in prove/results, keyed by cluster. */
  readonly results: Readonly<Record<string, string>>;
  readonly how: string;
  readonly limits: string;
  /** Makes the summary's cell from the figures of all results. The default is the first figure. */
  readonly summarize?: (figures: readonly string[]) => string;
  /** Judges a goal that the proof reports, but doesn't fail for. */
  readonly isMissed?: (figures: readonly string[]) => boolean;
  /** Stands beside "met" in the summary. `limits` explains it. */
  readonly caveat?: string;
  /** Parts of figures that stay in the result's file. */
  readonly details?: RegExp;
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
      "kubeadm by SSH": "detects-real-kubeadm",
      etcd: "detects-real-etcd",
      PostgreSQL: "detects-real-postgres",
    },
    summarize: (figures) => `${summarizePairs(figures)} or were refused`,
    caveat: "missed on a starved machine",
    details: / for their weakness/g,
    how:
      "A shipped playbook, or `rehearse-backup`, runs on real programs: once healthy, and once on a twin with a weakness from a public report. " +
      "The first run must pass, and the twin must fail for that weakness. kind's timers and some limits are shortened.",
    limits:
      "Each pair counts once. On kubeadm, the count includes a twin that a guard refuses, and one that the playbook was changed to find. " +
      "It omits an earlier attempt on kind, in which 2 of 3 healthy runs failed on a starved machine. A cluster that can't pull the probe's image gets no requests, which can hide an outage. " +
      "A pod's loss, DNS, zones, database failovers and Velero have only simulated results. " +
      "**Weaknesses that we haven't seen are often missed.** In four blind trials of the main drills on kubeadm, 1, 3, 3 and 2 of 6 got the right verdict with its cause, and `check` found 1, 2, 3 and 2. In the third, a member with a corrupt log never came back from its stop. In the fourth, no weakness passed, but four results lacked their cause. A fifth was cut short on a starved machine: none of its three finished cases was right, and a healthy run failed. In two more on k3s, it was 1 and 2 of 6, and `check` found 1 and none; in the last, one weakness was harmless and one had no healthy twin. These are first scores, and are model-labelled.",
  },
  {
    title: "Listed playbooks find their weakness, in a simulator",
    results: { "": "detects" },
    summarize: summarizePairs,
    details: /, because it reads .*/g,
    how: "The playbooks of `firedrill list`, and their close relatives, run at their shipped limits on a healthy model and on a twin with one weakness. CI repeats this for every commit.",
    limits:
      "Each weakness was chosen with the playbook in view, so this doesn't show how many weaknesses Firedrill finds. " +
      "The three database operators share one model, and canned results stand in for the inside of a backup.",
  },
  {
    title: "A fault is undone, whatever happens to the runner",
    results: {
      "Local etcd": "crash",
      "Local Kubernetes": "crash-kubernetes",
      "Local Kubernetes, timer alone": "crash-kubernetes-without-recover",
      kind: "crash-kind",
      "kind, timer alone": "crash-kind-without-recover",
      SSH: "crash-ssh",
      "kind, disks": "crash-disks",
      "Two sites": "crash-sites",
    },
    summarize: (figures) => `${addUp(figures, "restored")}, in samples on single clusters`,
    caveat: "missed on a starved machine",
    how:
      "At an exact line of its journal, or inside `recover`, the runner gets SIGKILL, SIGTERM or Ctrl-C twice, or loses its disk space, its reports folder or its connection. " +
      "After `recover` or the auto-undo timer, etcdctl, kubectl, `/proc` and the machines' consoles must show the cluster as it was. Then another drill has to pass.",
    limits:
      "These are seeded samples; two sites ran only with SIGKILL and SIGTERM. kind and SSH have half of the drills; the test suites kill the others during their hold. " +
      "Beside other work, 9 of 26 cells on local etcd failed the check that reads take under 700 ms; the same cells pass on an idle machine. " +
      "Losing the runner's machine is not tested here, and [some faults then stay](../guides/real-clusters.md#what-undoes-each-fault). Database drills and backup rehearsals are not covered.",
  },
  {
    title: "Every crash point is restored, in a simulator",
    results: { "": "crash-simulator" },
    details: /, because it reads .*/g,
    how: "The real runner takes the shipped playbooks through a model, and dies after each operation and each journal event, except samples and guards' findings. CI repeats this for every commit.",
    limits:
      "The model has no shell scripts, kernels, SSH, timers on nodes, or inside of a restore or rebuild. Only its etcd is compared with a real one. " +
      "Undoing a restore or an upgrade loses the writes since, also if the runner dies between completing one and cancelling its timer.",
  },
  {
    title: "Times have an error bar, and loss is counted",
    results: { "": "truth" },
    summarize: (figures) =>
      [`${addUp(figures, "outages")} within the error bar`, ...findTimingMisses(figures)].join(
        "; ",
      ),
    isMissed: (figures) => findTimingMisses(figures).length > 0,
    how: "A server drops all requests for a random time, and its log is compared with the report of a probe that asks every 100 ms. Then the runner is frozen at random, and random writes are deleted from etcd.",
    limits:
      "A probe can't see a recovery before its next request, so a time can be late by one interval plus that request's duration.",
  },
  {
    title: "Reports say what a client saw",
    results: { "": "truth-kind" },
    caveat: "an earlier run missed",
    summarize: (figures) =>
      `${figures.filter((figure) => figure.includes("the client")).length} faults compared with an independent client`,
    details: /, start and end \S+ and \S+ intervals later/g,
    how:
      "On kind with default timers, an independent client asks two Services 20 times a second. The victim holds one's only pod, and one of the other's two pods. " +
      "The shares of failed requests must agree within 5 points, and the first Service's outage must start and end within two probe intervals of the client's.",
    limits:
      "Where half of the requests fail, start and end aren't judged, and chance has caused a miss: 51 % against the client's 46 %. A client on another node sees slightly different times. " +
      "Meshes, network policies, kept connections and reused source ports are not covered.",
  },
  {
    title: "The application suite agrees with a client",
    results: { "": "applications" },
    how:
      "Public applications run once healthy and once with a weakness, beside a client that enters as users do. The goal is no false ✓ for any workload. " +
      "Each blind trial took new applications after the previous trial's fixes. These are their first scores, and are model-labelled.",
    limits:
      "The images were rebuilt from packages and are not in the checkout, so no script repeats this. Outside the blind trials, we rewrote the voting app's worker, and stopped a run in which redis-ha stayed down. " +
      "Operators, volumes bound to a node, and Ingress controllers other than Traefik and Skipper are not covered.",
  },
  {
    title: "A team's own deployment gets a verdict",
    results: { "": "drafts" },
    summarize: (figures) => figures.join("; "),
    how:
      "A blind trial built six teams' applications from their source, and followed only the docs. A client of its own checked each verdict. " +
      "The goal is four of six. These are its first scores, and are model-labelled.",
    limits:
      "All six failed a drill, so this says little about false passes; three were then repaired, and passed the restart. The minutes leave out reading the drafts and editing them. " +
      "ltd-keeper stayed within 15 lines only by naming its hosts and running `init` again. No case had MySQL or an ingress controller, or asked a page that reads its database.",
  },
  {
    title: "The upgrade drill agrees with a client",
    results: { "": "upgrades" },
    summarize: (figures) => figures.join("; "),
    how:
      "A blind trial ran public charts and bug reports once healthy and once broken, beside a client with its own requests and writes. These are its first scores, and are model-labelled. " +
      "`.ci/full kind release-pairs` repeats eight other pairs.",
    limits:
      "The images were rebuilt from packages, and both tags of a chart held the same program. The bug reports were rebuilt on our own small application. " +
      "That trial had no Helm 3, MySQL 8, SQL replicas or operators; `.ci/full releases` runs our own cases of Helm 3, MySQL 8.4 and Argo Rollouts. " +
      "A later blind trial, of three upgrades, two backups and a ledger, got 5 of 6 right; it raised a false alarm on a folder of dumps. " +
      "A release that changes only a ConfigMap and replaces no pod passes, with that change named as not checked.",
  },
  {
    title: "A failed upgrade names its true cause",
    results: { "": "upgrade-causes" },
    summarize: (figures) => figures.join("; "),
    how:
      "A blind trial upgraded six public applications from one real version to the next, once healthy and once with a planted defect, beside a client of its own. " +
      "It followed only the docs, and gave each application a suite with its own requests and a check. These are its first scores, and are model-labelled.",
    limits:
      "An earlier trial, of six heavier applications, had one false pass, one false alarm, one inconclusive result and one true cause of six. This trial followed its fixes, and those six were not run again. " +
      "The images were rebuilt from packages, and the tester wrote most manifests. Two of the five causes named only the right object. A queue's worker is tested only by your own `check`. On a machine that is short of CPU, a timeout may still fail a healthy release.",
  },
  {
    title: "Predictions agree with what Kubernetes then does",
    results: { "": "predict" },
    caveat: "an earlier run missed",
    how:
      "Each seeded cluster has 3 to 9 simulated nodes, and 9 to 16 workloads with placement rules, volumes, priorities and budgets. " +
      "`check --from` predicts the loss or drain of a node or zone, which the real controller manager and scheduler then handle.",
    limits:
      "We wrote the generator with the method in view, and used one release of Kubernetes. The scheduler's ties are random, so a seed doesn't repeat exactly. " +
      "When the proof didn't wait for claims to bind, one workload was wrongly called safe; the cause is not confirmed. " +
      "Times, webhooks, attached volumes, autoscalers, pods of equal age, the control plane's loss and zones where eviction stops are not covered.",
  },
  {
    title: "The regression gate is quiet, and catches a slower election",
    results: { "": "gate" },
    caveat: "missed on a starved machine",
    summarize: ([first = ""]) => first.replace("in fives: ", ""),
    how:
      "`etcd/leader-crash` runs in turn with the usual election timeout and with twice that. [The gate](../guides/pull-requests.md) judges 10,000 random draws of five runs against five. " +
      "`--count 0` repeats the draws on the stored runs.",
    limits:
      "On a starved machine the gate caught only 74 %: one slow run among five hides a regression, so prefer a baseline of 20. Other drills and CI runners are not covered.",
  },
  {
    title: "The tests notice when a safety rule is gone",
    results: { "": "mutations" },
    how:
      "Stryker makes one small change at a time to the safety rules in `prove/mutations/scope.ts`. Such a mutant is killed if a unit test or the simulator fails or hangs. " +
      "One that no test reaches, or that changes no behaviour, survives. Only wording is left out.",
    limits:
      "This is a sample, and its first score. " +
      "Integration tests and real drills are not counted. Stryker changes no number, and removes no single call. The drills, the timing of recoveries and shell scripts are not covered.",
  },
  {
    title: "Damaged input gets an explanation",
    results: { "": "fuzz" },
    summarize: ([first = ""]) => first.replace(/each of .*/, "of each kind"),
    how: "Good files are damaged at random. Firedrill may refuse them, but without a stack trace. A changed journal must not verify, and a changed snapshot must not count as intact.",
    limits:
      "The API's objects are damaged for `check`, not for a run. Journals whose chain was recomputed after the edit are not covered.",
  },
  {
    title: "Nothing grows over many drills",
    results: { "Local etcd": "soak", kind: "soak-kind" },
    caveat: "too short to tell on kind",
    summarize: (figures) => `${addUp(figures, "drills passed")}, with up to 30 % of growth allowed`,
    details: /, [^,]+ (\d+) → \1(?=,|$)/g,
    how: "One runner does four kinds of drill in turn. Memory, handles, threads, processes and files may grow by 30 %, to allow for garbage collection. Unchanged counts are left out here.",
    limits:
      "The run on kind is too short to tell a rise in memory from a slow leak. Drills of Kubernetes, and clusters reached by SSH, are not covered.",
  },
  {
    title: "Secrets stay out of reports, the terminal and arguments",
    results: { "": "secrets" },
    summarize: ([first = ""]) => first.replace(/ in \d+ files.*/, ""),
    how: "Marked values go into a kubeconfig, a credential plugin, the environment, a parameter, private keys and a command's output. Then all that Firedrill wrote is searched.",
    limits:
      "A secret that a command prints bare is masked only if it has 8 characters or more and is in a variable named like `…PASSWORD`, `…TOKEN` or `…SECRET`. " +
      "A password in a playbook or a parameter stays in a saved plan, and in the home while its undo is open; only you can read those files. Pass secrets in the environment.",
  },
];
