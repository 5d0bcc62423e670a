// The promises of docs/explanation/trust.md, each with its method and its limits.

export interface Claim {
  readonly title: string;
  /** Files in prove/results, keyed by cluster. */
  readonly results: Readonly<Record<string, string>>;
  /** The method, in paragraphs. */
  readonly how: readonly string[];
  /** One list item each. */
  readonly limits: readonly string[];
  /** Makes the summary's cell from the figures of all results. The default is the first figure. */
  readonly summarize?: (figures: readonly string[]) => string;
  /** Judges a goal that the proof reports, but doesn't fail for. */
  readonly isMissed?: (figures: readonly string[]) => boolean;
  /** Stands beside "met" in the summary. `limits` explains it. */
  readonly caveat?: string;
  /** Parts of figures that stay in the result's file. */
  readonly details?: RegExp;
  /** Plain wording for recorded lines, keyed by their exact text so that a new result is shown as recorded. */
  readonly wording?: Readonly<Record<string, string>>;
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

const GRADED_BY_MODEL = "An AI model graded the results (model-labelled).";

export const CLAIMS: readonly Claim[] = [
  {
    title: "A drill fails when the weakness is there",
    results: {
      kind: "detects-real-kind-managed-node-apiserver",
      "kubeadm by SSH": "detects-real-kubeadm",
      "kubeadm by SSH, further pairs": "detects-real-kubeadm-node-drain-etcd-a-key",
      etcd: "detects-real-etcd",
      PostgreSQL: "detects-real-postgres",
    },
    summarize: (figures) => `${summarizePairs(figures)} or were refused`,
    caveat: "missed on a starved machine",
    details: / for their weakness/g,
    how: [
      "We run a shipped playbook, or `rehearse-backup`, twice against real programs. One run uses a healthy system, and must pass. The other uses a twin: the same system with one weakness, taken from a public report. The twin must fail because of that weakness. On kind, the cluster's timers and some limits are shortened.",
    ],
    limits: [
      `**Weaknesses that we haven't seen are often missed.** In six complete blind trials of the main drills, between 1 and 3 of 6 cases got the right verdict with its cause. The four trials on kubeadm scored 1, 3, 3 and 2, and \`check\` found 1, 2, 3 and 2 of their weaknesses. The two on k3s scored 1 and 2, and \`check\` found 1 and none. These are the scores of first attempts. ${GRADED_BY_MODEL}`,
      "The two rows for kubeadm cover 16 of its 18 pairs. Two pairs are in both rows, and count twice. One of those is the drain whose healthy run failed in the first row; it passed in the second.",
      "None of the table's three misses on kubeadm is a false pass. The healthy drain failed because API reads timed out, on two cores that four nodes shared. One twin was stopped by a guard, which named its load balancer. The other twin failed on its replicas, and reported the pods' broken connections to the API only after that.",
      "In one of the kubeadm trials, a member with a corrupt log never came back after the drill stopped it. In another, no weakness passed, but four results didn't name their cause. One k3s trial included a harmless weakness, and a case without a healthy counterpart.",
      "**On a machine that is starved of CPU, healthy systems can fail.** On such a machine, 2 of 3 healthy runs on kind failed; the table leaves those runs out. One more blind trial on kubeadm could not be finished on such a machine: none of its three finished cases was right, and a healthy run failed.",
      "Each pair of runs counts once. The count for kubeadm includes one twin that a guard refuses to drill, and one twin that the playbook was changed to find.",
      "If a cluster can't pull the image of Firedrill's probe, the probe sends no requests, which can hide an outage.",
      "The drills for pod loss, DNS, zones, database failovers and Velero have only simulated results.",
    ],
  },
  {
    title: "Listed playbooks find their weakness, in a simulator",
    results: { "": "detects" },
    summarize: summarizePairs,
    details: /, because it reads .*/g,
    how: [
      "The playbooks that `firedrill list` shows, and their close relatives, run in a simulator with their default limits. Each playbook must pass on a healthy simulated cluster, and fail on a twin of that cluster that has one weakness. CI repeats this for every commit.",
    ],
    limits: [
      "We chose each weakness with the playbook in view, so the result doesn't show what share of real weaknesses Firedrill finds.",
      "The simulator uses one model for all three database operators.",
      "The simulator doesn't read backups. It uses prepared results in their place.",
    ],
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
    how: [
      "The runner is the Firedrill process that runs a drill. We interrupt it at an exact line of its journal, or while `recover` is running. The runner gets SIGKILL, SIGTERM or Ctrl-C twice, or it loses its disk space, its reports folder or its connection. Each combination of drill, moment and interruption is one cell of a matrix.",
      "Then `recover` or the auto-undo timer has to undo the fault. We inspect the cluster with etcdctl, kubectl, `/proc` and the machines' consoles, which must show it as it was before. Finally, another drill has to pass.",
    ],
    limits: [
      "The results are random samples of the matrix, chosen by a seed. Drills across two sites were interrupted only with SIGKILL and SIGTERM.",
      "The matrices for kind and SSH cover half of the drills. For the other drills, the test suites kill the runner while the fault is active.",
      "A restored cluster must answer reads within 700 ms. On a machine that was busy with other work, 9 of 26 cells on local etcd failed that check. The same cells pass on an idle machine.",
      "The loss of the runner's whole machine is not tested here, and [some faults then stay in place](../reference/auto-undo.md#what-undoes-each-fault).",
      "Database drills and backup rehearsals are not covered.",
    ],
  },
  {
    title: "Every crash point is restored, in a simulator",
    results: { "": "crash-simulator" },
    details: /, because it reads .*/g,
    how: [
      "The real runner runs the shipped playbooks against a simulated cluster. We crash the runner after each operation and after each event in its journal, except for samples and guards' findings. Each of these moments is a crash point. CI repeats this for every commit.",
    ],
    limits: [
      "The simulator has no shell scripts, kernels, SSH or timers on nodes, and doesn't model what happens inside a rebuild. Only its etcd is compared with the real program.",
      "A client writes from each crash on. Its writes may be lost only to the rollback of an upgrade whose last node had not passed its gate.",
    ],
  },
  {
    title: "Times have an error bar, and loss is counted",
    results: { "": "truth" },
    summarize: (figures) =>
      [`${addUp(figures, "outages")} within the error bar`, ...findTimingMisses(figures)].join(
        "; ",
      ),
    isMissed: (figures) => findTimingMisses(figures).length > 0,
    how: [
      "A test server drops all requests for a random time. Firedrill measures that outage with a probe that sends a request every 100 ms, and we compare its report with the server's own log. The goal is an error of at most one probe interval at the 99th percentile (p99).",
      "We also freeze the runner at random moments, to see how it reports the time that it missed. Finally, we delete random writes from etcd, to see whether Firedrill counts them as lost.",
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
    details: /, start and end \S+ and \S+ intervals later/g,
    how: [
      "On a kind cluster with default timers, an independent client sends 20 requests a second to two Services. The node that gets the fault runs the only pod of the first Service, and one of the two pods of the second Service.",
      "Firedrill and the client must agree on the share of failed requests within 5 percentage points. For the first Service, they must also agree on the start and the end of the outage within two probe intervals.",
    ],
    limits: [
      "When about half of the requests fail, chance alone can make the two shares miss the goal. One run that is not shown above missed it, with 51 % against the client's 46 %. The start and end of such a partial outage are not judged.",
      "A client on another node sees slightly different times.",
      "Service meshes, network policies, connections that are kept open and reused source ports are not covered.",
    ],
  },
  {
    title: "The application suite agrees with a client",
    results: { "": "applications" },
    how: [
      "We run the application suite on public applications, once healthy and once with a weakness. An independent client reaches each application as its users would. The goal is that no workload gets a false pass (✓).",
      `Each blind trial used different applications, on a version with fixes for the trials before it. The scores are those of first attempts. ${GRADED_BY_MODEL}`,
    ],
    limits: [
      "A default page can answer while requests for data fail. Firedrill marks such a workload as partly tested, but the workload still passes unless `paths` names a better page.",
      "The scores were not measured again after the fixes for these misses.",
      "The applications' images were rebuilt from packages and are not in the repository, so no script repeats these trials.",
      "Among the applications outside the blind trials, the voting app ran with a worker that we rewrote, and we stopped one run in which redis-ha stayed down.",
      "Operators, volumes that are bound to a node, and Ingress controllers other than Traefik and Skipper are not covered.",
    ],
    wording: {
      "a fourth, of two, had no false ✓ or ✗, but its passing rows were all only partly tested":
        "a fourth trial, of two applications, had no false pass or false failure, but everything that passed was only partly tested",
      "no patch looked harmful": "no patch that Firedrill suggested looked harmful",
      "Unleash, Emojivoto, etcd and MinIO got a ✓ on a default page while requests for data failed. Such rows are now partly tested, and still pass unless `paths` names a better page":
        "Unleash, Emojivoto, etcd and MinIO got a false pass, because a default page answered while requests for data failed",
      "DockerCoins cut one request when a pod was killed after its grace period, which now earns no ✓":
        "DockerCoins got a false pass, although one request was cut off when a pod was killed after its grace period",
    },
  },
  {
    title: "A team's own deployment gets a verdict",
    results: { "": "drafts" },
    summarize: (figures) => figures.join("; "),
    how: [
      "In a blind trial, an AI model built six teams' applications from their source. Following only the docs, it drafted drills with `firedrill init`, edited the drafts and ran them. An independent client checked each verdict.",
      `The goal is that four of the six applications get a true verdict within ten minutes and 15 edited lines. The scores are those of first attempts. ${GRADED_BY_MODEL}`,
    ],
    limits: [
      "All six applications failed a drill, so the trial says little about false passes. Three of them passed the restart drill once they were repaired.",
      "The ten minutes don't include the time for reading and editing the drafts.",
      "One application, ltd-keeper, stayed within 15 lines only because the tester named its hosts and ran `init` again.",
      "No application had MySQL or an ingress controller, and no drill requested a page that reads the application's database.",
    ],
  },
  {
    title: "The upgrade drill agrees with a client",
    results: { "": "upgrades" },
    summarize: (figures) => figures.join("; "),
    how: [
      `A blind trial took six cases from public charts and bug reports, and ran each as a healthy upgrade and as a broken one. An independent client sent its own requests and writes meanwhile. The scores are those of first attempts. ${GRADED_BY_MODEL}`,
      "`.ci/full kind release-pairs` repeats eight other pairs of healthy and broken upgrades.",
    ],
    limits: [
      "The scores were not measured again after the fixes for these misses.",
      "The result shows a database's pause during an upgrade, like MariaDB's, but that pause doesn't fail the drill.",
      "If a release changes only a ConfigMap and replaces no pod, the drill passes, and lists that change as not checked.",
      "The images were rebuilt from packages, and a chart's old and new image held the same program. The bug reports were reproduced on our own small application.",
      "The trial had no Helm 3, MySQL 8, SQL replicas or operators. `.ci/full releases` runs our own cases for Helm 3, MySQL 8.4 and Argo Rollouts.",
      "A separate blind trial, of three upgrades, two backups and a ledger, got 5 of 6 right. Its miss was a false alarm on a folder of database dumps.",
    ],
    wording: {
      "Two Valkey servers shared a volume, and Firedrill advised `appendonly`, which doesn't help. It now advises Recreate":
        "In the trial, two Valkey servers shared a volume, and Firedrill advised `appendonly`, which doesn't help",
      "MariaDB passed without a word of its outage. The result now shows that pause, which fails nothing":
        "In the trial, MariaDB passed, and the result didn't mention its outage",
    },
  },
  {
    title: "A failed upgrade names its true cause",
    results: { "": "upgrade-causes" },
    summarize: (figures) => figures.join("; "),
    how: [
      "In a blind trial, an AI model upgraded six public applications from one real version to the next, once healthy and once with a planted defect. An independent client used each application meanwhile.",
      `The model followed only the docs, and gave each application a suite with its own requests and a check. The scores are those of first attempts on these applications. ${GRADED_BY_MODEL}`,
    ],
    limits: [
      "**This score comes from a second trial, on lighter applications, after a first trial failed.** On six heavier applications, Firedrill had one false pass, one false alarm and one inconclusive result, and named only one true cause of six. Those six applications have not been run again with the fixes.",
      "The score was not measured again after the fix for the miss above.",
      "Two of the five causes that count as true named only the right object.",
      "The images were rebuilt from packages, and the tester wrote most of the manifests.",
      "Firedrill tests a queue's worker only if you supply your own `check`.",
      "On a machine that is short of CPU, a timeout may fail a healthy release.",
    ],
    wording: {
      "A memory limit of `512m` kept VictoriaLogs' new pod from starting, and Firedrill blamed the rollout's strategy. It now names that limit":
        "In the trial, a memory limit of `512m` kept VictoriaLogs' new pod from starting, and Firedrill blamed the rollout's strategy",
    },
  },
  {
    title: "Predictions agree with what Kubernetes then does",
    results: { "": "predict" },
    caveat: "missed in one run, for an unconfirmed reason",
    how: [
      "We generate random clusters from a seed. Each has 3 to 9 simulated nodes, and 9 to 16 workloads with placement rules, volumes, priorities and disruption budgets.",
      "`check --from` predicts the loss or drain of a node or zone. Then the real controller manager and scheduler handle the same event, and we compare the outcome with the prediction.",
    ],
    limits: [
      "The test waits until all volume claims are bound. In a run without that wait, one workload was wrongly called safe, which misses the goal. The cause is not confirmed.",
      "We wrote the generator of clusters knowing how predictions work, and used only one release of Kubernetes.",
      "The scheduler breaks ties at random, so the same seed doesn't give exactly the same result.",
      "The test doesn't cover predicted times, webhooks, attached volumes, autoscalers, pods of equal age, the loss of the control plane, or zones where eviction stops.",
    ],
  },
  {
    title: "The regression gate is quiet, and catches a slower election",
    results: { "": "gate" },
    caveat: "missed on a starved machine",
    summarize: ([first = ""]) => first.replace("in fives: ", ""),
    how: [
      "[The regression gate](../guides/slower-recovery.md) compares new runs with a baseline of earlier runs. We run `etcd/leader-crash` many times, alternating between etcd's usual election timeout and twice that timeout.",
      "The gate then judges 10,000 random draws of five runs against five. It should stay quiet when both sides have the same timeout, and catch the doubled timeout. With `--count 0`, the command repeats the draws on the stored runs.",
    ],
    limits: [
      "**On a machine that was starved of CPU, the gate caught only 74 %**, which misses the goal. One slow run in a baseline of five can hide a regression, so prefer a baseline of 20 runs.",
      "The test doesn't cover other drills, or runs on CI machines.",
    ],
  },
  {
    title: "The tests notice when a safety rule is gone",
    results: { "": "mutations" },
    how: [
      "The mutation tester Stryker makes one small change at a time to the safety rules that `prove/mutations/scope.ts` lists. Each changed version is called a mutant. A mutant counts as killed if a unit test or the simulator fails or hangs.",
      "A mutant counts as surviving even if no test reaches it, or if it changes no behaviour. We leave out only the mutants that change wording.",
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
    summarize: ([first = ""]) => first.replace(/each of .*/, "of each kind"),
    how: [
      "We damage valid files at random, and give them to Firedrill. Firedrill may refuse a file, but must not print a stack trace. A changed journal must fail verification, and a changed snapshot must not count as intact.",
    ],
    limits: [
      "Damaged Kubernetes objects are tested only with `check`, and not during a drill.",
      "The test doesn't cover a journal whose hash chain was recomputed after the edit.",
    ],
  },
  {
    title: "Nothing grows over many drills",
    results: { "Local etcd": "soak", kind: "soak-kind" },
    caveat: "too short to tell on kind",
    summarize: (figures) => `${addUp(figures, "drills passed")}, with up to 30 % of growth allowed`,
    details: /, [^,]+ (\d+) → \1(?=,|$)/g,
    how: [
      "One Firedrill process runs four kinds of drill in turn, many times over. Its memory and its numbers of handles, threads, processes and files may grow by 30 %, to allow for garbage collection. The table leaves out the counts that didn't change.",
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
    how: [
      "We put recognizable values into parameters, the environment, assignments in commands, the logins and queries of URLs, a kubeconfig, a credential plugin, private keys and a command's output. Then we plan, run, kill and recover drills, and search for those values in everything that Firedrill wrote or sent, including plans, packs, webhooks and the live page.",
    ],
    limits: [
      "Firedrill recognizes a secret by its name or its shape. It masks a value of fewer than 8 characters only where the value is assigned.",
      "A secret that an undo needs stays in a private file in Firedrill's home, and with the auto-undo timer, until the fault is undone. One that you write into your own command is in that command's arguments.",
    ],
  },
];
