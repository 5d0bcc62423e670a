// Generates docs/explanation/trust.md from the results of `npm run prove:… -- --keep`.
import { readFileSync } from "node:fs";
import { summarizeGoals } from "../bench/page.ts";
import { readResults } from "../bench/saved.ts";
import type { SavedProofResult } from "../prove/result.ts";

interface Claim {
  /** Files in prove/results, keyed by cluster. */
  readonly results: Readonly<Record<string, string>>;
  readonly title: string;
  readonly how: string;
  readonly notCovered: string;
}

const CLAIMS: readonly Claim[] = [
  {
    results: {
      kind: "detects-real-kind-managed-node-apiserver",
      "kubeadm by SSH": "detects-real-kubeadm",
      etcd: "detects-real-etcd",
      PostgreSQL: "detects-real-postgres",
      "kind on a starved machine": "detects-real-kind",
    },
    title: "A drill fails when the weakness is there",
    how:
      "A shipped playbook, or `rehearse-backup`, runs twice on real programs: healthy, and with a weakness from the linked public report. " +
      "The first run must pass, and the second must fail for that weakness. Any other ending is a miss. " +
      "To save time, kind's nodes count as lost after 20 s, its pods leave them 5 s later, and some limits are shortened as shown.",
    notCovered:
      "A row is one run of each twin, and rebuilds the weakness, not the reporter's system. " +
      "On the starved machine, the two healthy runs that failed had a CPU pressure above 95 %, and are false alarms. " +
      "A cluster that can't pull the probe's image gets no requests, so the StatefulSet's outage isn't measured there. " +
      "On kubeadm, the count includes a twin that a guard refuses, and one that the playbook was changed to find. " +
      "Zones, database failovers and Velero have only simulated pairs.",
  },
  {
    results: { Simulated: "detects" },
    title: "Every listed playbook meets its weakness, in a simulator",
    how:
      "Each playbook of `firedrill list`, and each variant, runs at its shipped limits on a healthy model and on a twin with one weakness. " +
      "The twin must fail, with the expected objective and sentence. Any other ending is a miss. CI repeats this for every commit.",
    notCovered:
      "Each playbook meets one weakness, chosen with the playbook in view, so the table doesn't show how many weaknesses Firedrill finds. The three database operators share one model. " +
      "A canned result stands in for the inside of a backup, and only shows whether a bad result reaches the verdict.",
  },
  {
    results: {
      "Local etcd": "crash",
      "Local Kubernetes": "crash-kubernetes",
      "Local Kubernetes, by the timer alone": "crash-kubernetes-without-recover",
      kind: "crash-kind",
      "kind, by the timer alone": "crash-kind-without-recover",
      SSH: "crash-ssh",
      "kind, disks": "crash-disks",
      "Two sites": "crash-sites",
    },
    title: "A fault is undone, whatever happens to the runner",
    how:
      "The runner is stopped at an exact line of its journal, from before the intent to before the seal, and also inside `recover`. It then gets SIGKILL, SIGTERM or Ctrl-C twice, or loses its disk space, its reports folder or its way to the target. " +
      "`recover` or the auto-undo timer puts the cluster back. etcdctl, kubectl, `/proc` and the machines' consoles decide whether it is what it was: members, links, data, alarms, leases, processes, manifests, certificates, rules, timers, cordons, labels and workloads. Then another drill has to pass.",
    notCovered:
      "A figure that is smaller than its matrix is a seeded sample; with Kubernetes, a cell takes about a minute. The cells of two sites run in order instead, and the first eight use SIGKILL. kind and SSH have half of the drills; the test suites kill the others during their hold. The runner's home always survives here. The matrix has no database drills and no backup rehearsals.",
  },
  {
    results: { Simulated: "crash-simulator" },
    title: "Every crash point is restored, in a simulator",
    how:
      "These figures come from a model, and those above from real clusters. The real runner takes the shipped playbooks through the model on virtual time, and dies after each operation and each journal event, except samples and guards' findings. " +
      "The model's own state decides whether the cluster is restored. CI repeats this for every commit.",
    notCovered:
      "Shell scripts, kernels, SSH, the timers on nodes, and the inside of a backup's restore or a rebuild. Only the model's etcd is compared with a real one. " +
      "The undo of a restore or an upgrade loses the writes since; that includes a runner that dies after completing one, and before it has cancelled the timer.",
  },
  {
    results: { "": "truth" },
    title: "Times have an error bar, and loss is counted",
    how: "A server drops all requests for a random time, and writes down when it answers again. That is compared with the report of a probe that fires every 100 ms. Then the runner is frozen at random, and random writes are deleted from etcd during a run. `test/integration/drills/says-no.test.ts` lists every assertion and probe that says yes to a dead cluster; there is none.",
    notCovered:
      "A probe can't see a recovery before its next request, so a time can be late by one interval plus that request's own duration. So p99 lies right at the goal, and on a busy machine it can miss it.",
  },
  {
    results: { "": "truth-kind" },
    title: "Reports say what a client saw",
    how: "On kind with Kubernetes' default timers, a pod that shares no code with Firedrill asks two Services 20 times a second, from the probing pods' node. One has its only pod on the victim, and Firedrill asks it every 100 ms. The other has one of two pods there, and is asked every 50 ms. The worst stretch of each is compared. The goals: the share within 5 points, which include any difference in failures at other times, and for the first Service, start and end within two intervals.",
    notCovered:
      "Where half of the requests fail, two clients meet their first and last failure by chance, so those edges are shown and not judged. " +
      "Chance also moves their shares: in one run, the report had 51 % and the client 46 %, which missed the goal. " +
      "A client on another node has other edges: one saw DNS return 0.2 s later. " +
      "Clients that reuse source ports: both take theirs in turn. Meshes, network policies and kept connections.",
  },
  {
    results: { "": "applications" },
    title: "The application suite agrees with a client, on public applications",
    how:
      "Each runs from its public chart or manifests, beside a client that enters as users do. A row is one workload in one drill, and its judgement is model-labelled. " +
      "Each blind trial took new applications after the previous trial's fixes, and these are their first results: the suite on a form made healthy, and one drill on a sick twin. The goal is no false ✓.",
    notCovered:
      "The images were rebuilt from packages, and are not in the checkout, so no script repeats this. The voting app's worker was rewritten in Python. " +
      "redis-ha stayed down after the drain, and we stopped that run. Ingress controllers other than Traefik and Skipper, operators, and volumes that are bound to a node.",
  },
  {
    results: { "": "upgrades" },
    title: "The upgrade drill agrees with a client, on public charts and bug reports",
    how:
      "A blind trial ran each case once healthy and once sick, beside a client with its own requests and writes. These are its first results, and their judgement is model-labelled. " +
      "`.ci/full kind release-pairs` repeats eight other sick upgrades and their twins, beside a witness that counts the rows that vanish.",
    notCovered:
      "The images were rebuilt from packages, and both tags of a chart held the same program. The bug reports were rebuilt on a small application of our own. " +
      "The client writes at its own pace, so its counts differ. Helm 3, MySQL 8, SQL replicas and operators.",
  },
  {
    results: { "": "predict" },
    title: "Predictions agree with what Kubernetes then does",
    how:
      "Each seeded cluster has 3 to 9 simulated nodes in three zones, and 9 to 16 workloads with spread rules, anti-affinity, volumes, priorities and budgets. " +
      "`check --from` predicts the loss or drain of one node or zone. The real controller manager and scheduler then handle that fault, with shortened timers, and the proof counts ready pods by itself.",
    notCovered:
      "Times, webhooks, attached volumes, autoscalers, the control plane's loss and zones where eviction stops are not part of it. " +
      "We wrote the generator with the method in view, and used one release of Kubernetes. No two pods are of the same age. " +
      "The scheduler's ties are random, so a seed doesn't repeat exactly. An earlier run, which didn't wait for claims to bind, called one workload safe that stayed down; its cause is not confirmed.",
  },
  {
    results: { "": "gate" },
    title: "The regression gate is quiet, and catches a slower election",
    how:
      "`leader-crash` runs on a new local etcd, in turn with the usual election timeout and with twice that. No run is left out. " +
      "Each rate comes from 10,000 random draws, which [the gate](../guides/pull-requests.md) judges with its defaults and all three objectives. " +
      "A false alarm is `worse` between usual runs; caught is `worse` for doubled against usual ones. `--count 0` and `npm test` repeat the draws on the stored values.",
    notCovered:
      "An earlier set of runs, at a load average of up to 74, caught only 74 % in fives, and 98 % against 20: one usual run as slow as a doubled one hides a regression from a rank test of five. " +
      "Random draws mix busy and calm minutes. The last column doesn't: it compares runs with those just before them, in overlapping windows, and shows what a change of load does. Other drills, and CI runners.",
  },
  {
    results: { "": "mutations" },
    title: "The tests notice when a safety rule is gone",
    how:
      "Stryker makes one small change at a time to the verdicts, guards, undo, the sites' referee, the runbook's result and the rebuild's seal. " +
      "Such a mutant is killed if a unit test or the simulator, both part of `npm test`, fails or hangs. One that no test reaches, or that changes no behaviour, counts as a survivor. " +
      "Only wording is left out: a `say` template, a choice between two, and a function that always returns one sentence.",
    notCovered:
      "The figure is a sample. Stryker changes no number, and removes no single call from a block. Files outside `prove/mutations/scope.ts`, such as the drills, the timing of recoveries and the shell scripts.",
  },
  {
    results: { "": "fuzz" },
    title: "Damaged input gives an explanation, not a stack trace or a wrong verdict",
    how: "Good files are damaged at random. Firedrill may refuse them in its own words. A changed journal must not verify, and a changed snapshot must not count as whole.",
    notCovered:
      "The API's objects are damaged for `check`, not for a run. Journals whose chain was recomputed after the edit.",
  },
  {
    results: { "Local etcd": "soak", kind: "soak-kind" },
    title: "Nothing grows over many drills",
    how: "One runner does four kinds of drill in turn on one target. Memory, handles, threads, processes and files are read at the same point of each.",
    notCovered:
      "Drills of Kubernetes, and clusters that are reached by SSH. Growth of up to 30 % is allowed for garbage collection. The run on kind is too short to tell its rise in memory from a slow leak.",
  },
  {
    results: { "": "secrets" },
    title: "Secrets stay out of reports, the terminal and arguments",
    how: "Marked values go into a kubeconfig, a credential plugin, the environment, a parameter, private keys and what a command prints. Then all that Firedrill wrote is searched.",
    notCovered:
      "A secret that a command prints bare, unless it has 8 characters or more and is in a variable named like `…PASSWORD`, `…TOKEN` or `…SECRET`. A password in a playbook or a parameter stays in a saved plan, and in the home while its undo is open; only you can read those files. Pass secrets in the environment.",
  },
];

const fileText = (path: string): string =>
  readFileSync(new URL(`../${path}`, import.meta.url), "utf8");

function resultText([cluster, name]: readonly [string, string]): string {
  const path = `prove/results/${name}.json`;
  const label = cluster === "" ? "" : `**${cluster}.** `;
  const { command, day, version, machine, figures, failures, table } = JSON.parse(
    fileText(path),
  ) as SavedProofResult;
  const lines = [
    ...figures.map((figure) => `- ${figure}`),
    ...failures.map((failure) => `- **Failed:** ${failure}`),
  ].join("\n");
  return `${label}\`${command}\`: Firedrill ${version}, ${day}, ${machine}.\n\n${lines}\n\n${table === undefined ? "" : tableText(table)}`;
}

function tableText([header = [], ...rows]: readonly (readonly string[])[]): string {
  const escapeCell = (cell: string) => cell.replaceAll("|", "\\|").replaceAll("\n", " ");
  const lines = [header, header.map(() => "---"), ...rows].map(
    (cells) => `| ${cells.map(escapeCell).join(" | ")} |`,
  );
  return `${lines.join("\n")}\n\n`;
}

export function trustPage(): string {
  const parts = CLAIMS.map(
    ({ results, title, how, notCovered }) =>
      `## ${title}\n\n${how}\n\n${Object.entries(results).map(resultText).join("")}**Not covered.** ${notCovered}\n`,
  );
  return `<!-- Generated by scripts/trust-page.ts. -->

# Firedrill's promises, measured

Each figure comes from one command in a checkout. They need \`etcd\` and \`etcdctl\` on PATH; a full disk needs root. [CONTRIBUTING.md](../../CONTRIBUTING.md) says what the other clusters need.

${parts.join("\n")}
## Speed

[The speed goals](../../bench/results/latest.md): ${summarizeGoals(readResults())}.
`;
}
