// Does suites/application pass the example's chart every time, fail a copy with one mistake by
// name, and pass that copy once the printed change is made?
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { RunRecord } from "../src/core/records/record.ts";
import type { CauseId, LikelyCause } from "../src/features/applications/core/records.ts";
import { mergePatches } from "../src/features/applications/report/merge-patches.ts";
import { type Cli, tempCli } from "../test/e2e/support/cli.ts";
import { LAB_NAME } from "../test/kind/support/lab.ts";
import { buildShop, CHART, SHOP_IMAGE } from "../test/support/example-shop.ts";
import { prove } from "./result.ts";

interface Mistake {
  readonly title: string;
  readonly cause: CauseId;
  /** The catalog's values. The front end depends on it, and has no mistake. */
  readonly values: object;
}

const TOGETHER = {
  podAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app: "catalog" } } },
    ],
  },
};

const MISTAKES: readonly Mistake[] = [
  { title: "one replica", cause: "one-replica", values: { replicas: 1 } },
  { title: "no readiness probe", cause: "no-readiness-probe", values: { readinessProbe: false } },
  { title: "no time to drain", cause: "no-time-to-drain", values: { preStopSeconds: 0 } },
  {
    title: "replicas on one node",
    cause: "one-node",
    values: { spread: false, affinity: TOGETHER },
  },
  {
    title: "a budget that blocks",
    cause: "blocking-budget",
    values: { budget: { minAvailable: 2 } },
  },
];

interface Suite {
  readonly code: number | null;
  readonly records: readonly RunRecord[];
}

async function runSuite(cli: Cli, ...flags: readonly string[]): Promise<Suite> {
  const { code, stdout, stderr } = await cli.run(["run", "--json", ...flags, "suites/application"]);
  const records = stdout
    .split("\n")
    .filter((line) => line.startsWith('{"type":"result"'))
    .map((line) => join((JSON.parse(line) as { dir: string }).dir, "run.json"))
    .map((file) => JSON.parse(readFileSync(file, "utf8")) as RunRecord);
  console.log([`exit code ${code}`, ...records.map(({ verdict }) => verdict), stderr].join("\n  "));
  return { code, records };
}

function listCauses({ records }: Suite): readonly (LikelyCause & { workload: string })[] {
  const all = records
    .flatMap(({ workloads = [] }) => workloads)
    .flatMap(({ name, causes }) => causes.map((cause) => ({ ...cause, workload: name })))
    // The front end rightly points at the catalog.
    .filter(({ workload, id }) => workload !== "default/web" || id !== "other-workload");
  return [...new Map(all.map((cause) => [`${cause.workload} ${cause.id}`, cause])).values()];
}

/** A Kustomize folder that applies the printed patches, as they are, to the rendered chart. */
function patchChart(cli: Cli, values: string, causes: readonly LikelyCause[]): string {
  mkdirSync(join(cli.dir, "fixed"), { recursive: true });
  const rendered = execFileSync("helm", ["template", CHART, "--skip-tests", "--values", values]);
  cli.file("fixed/shop.yaml", rendered);
  const patches = mergePatches(causes.map(({ patch }) => patch)).map((patch) => ({ patch }));
  const text = JSON.stringify({ namespace: "default", resources: ["shop.yaml"], patches });
  return cli.file("fixed/kustomization.yaml", text);
}

async function tryMistake(cli: Cli, { title, cause, values }: Mistake) {
  const target = ["--target", `kind:${LAB_NAME}`];
  const kubeconfig = join(cli.home, "kind", LAB_NAME, "kubeconfig");
  const empty = () =>
    execFileSync("kubectl", [
      `--kubeconfig=${kubeconfig}`,
      "delete",
      "deployments,pods,poddisruptionbudgets,services,secrets",
      "--all",
    ]);
  const file = cli.file("values.json", JSON.stringify({ workloads: { catalog: values } }));
  empty();
  const broken = await runSuite(cli, ...target, "--deploy", CHART, "--values", file);
  const causes = listCauses(broken);
  empty();
  const fixed = await runSuite(cli, ...target, "--deploy", patchChart(cli, file, causes));
  const named = causes.map(({ workload, id }) => `${workload} ${id}`).join(", ");
  const failed = broken.records.filter(({ outcome }) => outcome === "failed");
  return {
    isFound: broken.code === 1 && named === `default/catalog ${cause}`,
    isFixed: fixed.code === 0,
    row: [
      title,
      failed.map(({ run }) => run.playbook.title.toLowerCase()).join(", "),
      causes.map(({ text }) => text).join(" "),
      fixed.code === 0 ? "passed" : `**exit code ${fixed.code}**`,
    ],
  };
}

await prove("application", 5, async ({ count, only }) => {
  await using cli = tempCli();
  buildShop();
  const image = ["--load-image", SHOP_IMAGE];
  let passes = 0;
  for (let round = 0; round < count; round++)
    if ((await runSuite(cli, "--target", "kind", "--deploy", CHART, ...image)).code === 0) passes++;

  const mistakes = MISTAKES.filter(({ title }) => title.includes(only));
  const results = [];
  const lab = ["--target", `kind:${LAB_NAME}`, "--config", "application"];
  try {
    if (mistakes.length > 0) await cli.run(["up", ...lab, "--deploy", CHART, ...image]);
    for (const mistake of mistakes) results.push(await tryMistake(cli, mistake));
  } finally {
    await cli.run(["down", "--all", "--force"]);
  }
  const found = results.filter(({ isFound }) => isFound).length;
  const fixed = results.filter(({ isFixed }) => isFixed).length;
  return {
    figures: [
      `the example's chart passed ${passes} of ${count} times, each on a new cluster and without a retry`,
      `${found} of ${results.length} copies failed and named only their mistake, and ${fixed} passed once the printed patch was applied`,
    ],
    failures: [
      ...(passes < count ? ["the good chart did not always pass"] : []),
      ...results
        .filter(({ isFound, isFixed }) => !isFound || !isFixed)
        .map(({ row }) => row.join()),
    ],
    table: [
      ["mistake", "drills that failed", "Firedrill said", "with the printed patch"],
      ...results.map(({ row }) => row),
    ],
  };
});
