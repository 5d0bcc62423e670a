// Which playbooks a command runs. The cluster and the runs themselves are stand-ins.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { captureIo, invokeCli } from "../../../../test/support/run-cli.ts";
import { calls } from "../../../api/calls.ts";
import { SHIPPED_PLAYBOOKS } from "../../../app/playbooks/load-playbooks.ts";
import { reportRun } from "../../../app/run/reports.ts";
import { useTarget } from "../../../app/target/use-target.ts";
import { EXIT } from "../../../core/outcome.ts";
import { runPlaybook } from "../../../runner/run-playbook.ts";
import { splitByNode } from "../app/by-node.ts";

vi.mock("../../../app/target/use-target.ts", { spy: true });
vi.mock("../../../app/run/reports.ts", { spy: true });
vi.mock("../../../probes/client.ts", () => ({
  preloadProbes: () => ({ [Symbol.dispose]: () => undefined }),
}));
vi.mock("../../joined/kind-deployers.ts", () => ({
  featureKindDeployers: [{ deployToExisting: async () => ({ names: "of the named cluster" }) }],
}));
vi.mock("../app/share-instruments.ts", () => ({
  shareInstruments: async (target: unknown) => ({
    target,
    [Symbol.asyncDispose]: async () => undefined,
  }),
}));
vi.mock("../probes/stores/store-choice.ts", () => ({ validateStoreChoice: vi.fn() }));
vi.mock("../app/by-node.ts", () => ({
  splitByNode: vi.fn(async (playbook: unknown) => [playbook]),
}));
vi.mock("../../../runner/run-playbook.ts", () => ({ runPlaybook: vi.fn() }));
vi.mock("../../joined/result-parts.ts", () => ({ featureResultParts: [] }));
vi.mock("../../joined/run-views.ts", () => ({ featureRunViews: [] }));
vi.mock("../../../runner/health.ts", () => ({
  waitUntilHealthy: async () => ({ healthy: true, because: "", tookMs: 0 }),
}));
vi.mock("../../../app/playbooks/load-playbooks.ts", async (original) => ({
  ...(await original()),
  fitToTarget: async (playbook: unknown) => playbook,
}));

const cwd = mkdtempSync(join(tmpdir(), "firedrill-upgrade-order-"));
afterAll(() => rmSync(cwd, { recursive: true }));
const FLAGS = "--upgrade-from old --deploy new";
const FOUR = "rolling-restart pod-crash worker-loss worker-drain";

/** A run's outcome, then its changes as "TO STATUS". */
type Ending = readonly ["passed" | "failed" | "inconclusive", ...string[]];

async function run(line: string, given: Readonly<Record<string, Ending>> = {}) {
  const endings: typeof given = {
    upgrade: ["passed", "new done"],
    rollback: ["passed", "old done", "new done"],
    ...given,
  };
  const target = { type: "kind", name: "a", environment: "disposable", kube: {} };
  const releases = { names: "of the new cluster" };
  const opened = vi
    .mocked(useTarget)
    .mockClear()
    .mockResolvedValue({ target, releases, release: async () => undefined } as never);
  const started = vi
    .mocked(runPlaybook)
    .mockClear()
    .mockImplementation(async ({ playbook }) => {
      const [outcome, ...changes] = endings[playbook.name] ?? ["passed"];
      const acts = changes
        .map((each) => each.split(" "))
        .map(([to, status]) => ({
          op: { op: "release.change" },
          ok: true,
          evidence: { to, status, workloads: {} },
        }));
      const steps = acts.length === 0 ? [] : [{ drill: "release-change", acts }];
      vi.mocked(reportRun).mockResolvedValue({
        record: playbook.name in endings ? { steps, objectives: [], findings: [] } : null,
        shown: null,
      } as never);
      return { outcome, exitCode: EXIT[outcome], reasons: [], dir: null } as never;
    });
  const result = await invokeCli(cwd, "run", ...line.split(" "));
  const runs = started.mock.calls.map(([options]) => options);
  return {
    ...result,
    runs,
    names: runs.map(({ playbook }) => playbook.name).join(" "),
    clusters: opened.mock.calls.map(([, , spec]) => spec),
  };
}

function writePlaybook(target: string): void {
  writeFileSync(
    join(cwd, "own.yaml"),
    `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: own, title: Own }
spec:
  target: { type: kind, config: single, ${target} }
  method: [{ name: Crash, drill: etcd-member-crash }]
`,
  );
}

test.each([
  ["suites/application", FOUR],
  ["suites/application --set rollback=false --set killStores=false", FOUR],
  [join(SHIPPED_PLAYBOOKS, "application"), "pod-crash rolling-restart worker-drain worker-loss"],
  [
    "suites/application --set killStores=true",
    "rolling-restart pod-crash worker-loss store-crash worker-drain",
  ],
  [`${FLAGS} suites/application`, `upgrade ${FOUR}`],
  [`${FLAGS} suites/application application/upgrade`, `upgrade ${FOUR}`],
  [`${FLAGS} application/rollback`, "upgrade rollback"],
  [`${FLAGS} application/upgrade --set upgrade.rollback=true`, "upgrade rollback"],
  [
    `${FLAGS} application/pod-crash --set rollback=true --repeat 2`,
    "upgrade rollback pod-crash pod-crash",
  ],
])("run %s", async (line, names) => {
  const result = await run(line);
  expect([result.code, result.names, result.clusters.length], result.err).toEqual([0, names, 1]);
});

test.each([
  ["kind", "of the new cluster"],
  ["kind:a", "of the named cluster"],
])("on %s, each run gets the releases and the earlier runs' records", async (target, names) => {
  const { runs, err } = await run(`${FLAGS} --target ${target} application/rollback`);
  expect(runs, err).toMatchObject([
    { target: { releases: { names } }, earlierRuns: [] },
    { target: { releases: { names } }, earlierRuns: [{ steps: [{ drill: "release-change" }] }] },
  ]);
});

test("added playbooks get the values of --set, and record none of the old chart", async () => {
  const { runs } = await run(
    `${FLAGS} --from-helm-set a=hunter2 application/pod-crash --set rollback=true --set killStores=true --set workloads=web`,
  );
  expect(runs.map(({ playbook }) => playbook.parameters["workloads"]?.value)).toEqual([
    "web",
    "web",
    "web",
    "web",
  ]);
  expect(runs[0]?.invocation?.flags).toEqual([
    ["upgrade-from", "old"],
    ["deploy", "new"],
    ["from-helm-set", "a=…"],
  ]);
});

test("the upgrade runs on the cluster of the playbook that names the old release", async () => {
  writePlaybook("deploy: [{ path: ., set: { a: 1 } }], upgradeFrom: [.]");
  const { names, clusters, runs, err } = await run("own.yaml --set rollback=true");
  expect(names, err).toBe("upgrade rollback own");
  expect(clusters).toMatchObject([
    { config: "single", deploy: { upgradeFrom: [{ path: cwd, set: ["a=1"] }] } },
  ]);
  expect(runs[0]?.invocation?.targetFrom).toBe("own.yaml");
  expect((await run("own.yaml --target kind:a")).names).toBe("own");
});

test.each([
  ["suites/application --set rollback=true", "--set rollback=true needs an old release"],
  ["application/upgrade --deploy new", "needs an old release"],
  ["suites/application --set killStores=yes", "must be true or false"],
  [
    `${FLAGS} suites/application --target cluster:prod`,
    "--upgrade-from only applies to a disposable",
  ],
  ["own.yaml", 'needs one in "deploy"'],
])("run %s is refused before a cluster exists", async (line, message) => {
  writePlaybook("upgradeFrom: [.]");
  expect(await run(line)).toMatchObject({
    code: EXIT.usage,
    clusters: [],
    err: expect.stringContaining(message),
  });
});

test("a failed upgrade names the rollback and the drills as not run", async () => {
  const line = `--json ${FLAGS} application/pod-crash --set rollback=true`;
  const { out } = await run(line, { upgrade: ["failed", "new rejected"] });
  expect(out).toMatch(/"notRun":\[{"playbook":"rollback",.*{"playbook":"pod-crash",/);
});

test.each<[Record<string, Ending>, string, number]>([
  [{ upgrade: ["failed", "new done"] }, "upgrade rollback pod-crash", 1],
  [{ upgrade: ["failed", "new rejected"] }, "upgrade", 1],
  [{ upgrade: ["inconclusive"] }, "upgrade upgrade", 3],
  [{ upgrade: ["inconclusive", "new done"] }, "upgrade rollback pod-crash", 3],
  [{ rollback: ["failed", "old stuck", "new done"] }, "upgrade rollback pod-crash", 1],
  [{ rollback: ["failed", "old done", "new stuck"] }, "upgrade rollback", 1],
  [{ rollback: ["passed", "old done"] }, "upgrade rollback", 3],
])("%j runs %s", async (endings, names, code) => {
  const result = await run(`${FLAGS} application/pod-crash --set rollback=true --retry`, endings);
  expect([result.names, result.code]).toEqual([names, code]);
  expect(/pod-crash +the new release is not in place.*not run/.test(result.out)).toBe(
    !names.includes("pod-crash"),
  );
});

interface ActionStep {
  readonly id?: string;
  readonly env: Readonly<Record<string, string>>;
  readonly run: string;
}

/** Runs the Action's script, and returns the arguments that it gives `firedrill run`. */
function runAction(inputs: Readonly<Record<string, string>>): string {
  const text = readFileSync(join(SHIPPED_PLAYBOOKS, "../action.yml"), "utf8");
  const action = parse(text) as { inputs: object; runs: { steps: readonly ActionStep[] } };
  expect(Object.keys(action.inputs)).toEqual(expect.arrayContaining(Object.keys(inputs)));
  const step = action.runs.steps.find(({ id }) => id === "drill");
  const variables = Object.entries(step?.env ?? {}).map(
    ([name, value]) => [name, inputs[/inputs\.(\S+)/.exec(value)?.[1] ?? ""] ?? ""] as const,
  );
  return execFileSync("bash", ["-ec", `exec() { shift 3; echo "$@"; }\n${step?.run}`], {
    env: { ...process.env, ...Object.fromEntries(variables), GITHUB_OUTPUT: join(cwd, "outputs") },
    encoding: "utf8",
  }).trim();
}

test("the Action and the library pass on the old release, and results name what did not run", async () => {
  const playbook = "application/pod-crash";
  const old = { path: "old", values: ["old.yaml"], set: ["tag=1"] };
  const cluster = { deploy: { sources: [{ path: "new", set: ["tag=2"] }], upgradeFrom: [old] } };
  const notRun = [{ playbook: "pod-crash", reason: "the new release is not in place" }];
  const line = runAction({
    playbooks: playbook,
    target: "kind",
    reports: "reports",
    deploy: "new",
    namespace: "shop",
    "helm-set": "tag=2",
    "upgrade-from": "old\n",
    "from-values": "old.yaml",
    "from-helm-set": "tag=1",
  });
  const { clusters, out, err } = await run(`--json ${line}`, {
    upgrade: ["failed", "new rejected"],
  });
  expect(clusters, err).toMatchObject([cluster]);
  expect(out).toContain(`"notRun":${JSON.stringify(notRun)}`);

  vi.mocked(useTarget).mockClear();
  const result = await calls.run(captureIo(cwd).io, {
    playbook,
    deploy: [{ path: "new", namespace: "shop", set: { tag: 2 } }],
    upgradeFrom: [{ path: "old", values: ["old.yaml"], set: { tag: 1 } }],
  });
  expect(vi.mocked(useTarget).mock.lastCall?.[2]).toMatchObject(cluster);
  expect(result).toMatchObject({ ok: false, outcome: "failed", notRun });
});

test.each([
  [{}, {}, undefined],
  [{ "allow-host": "a:1\nb:2" }, { allowHosts: ["a:1", "b:2"] }, { allowedHosts: ["a:1", "b:2"] }],
  [{ unsealed: "true" }, { sealed: false }, null],
])(
  "the Action with %j and the library with %j ask for the same seal",
  async (inputs, own, seal) => {
    const playbook = "application/pod-crash";
    const readSeal = () => {
      const spec = vi.mocked(useTarget).mock.lastCall?.[2];
      return spec?.type === "kind" && spec.deploy !== undefined
        ? spec.deploy.seal
        : "no deployment";
    };
    const usual = { playbooks: playbook, target: "kind", reports: "reports", deploy: "new" };
    await run(runAction({ ...usual, unsealed: "false", ...inputs }));
    expect(readSeal()).toEqual(seal);
    vi.mocked(useTarget).mockClear();
    await calls.run(captureIo(cwd).io, { playbook, deploy: ["new"], ...own });
    expect(readSeal()).toEqual(seal);
  },
);

test("a drill that runs once for each node counts once, and each run's result follows it", async () => {
  vi.mocked(splitByNode).mockImplementationOnce(async (playbook) => [playbook, playbook]);
  const { out, runs } = await run("application/worker-drain application/pod-crash");
  expect(runs).toHaveLength(3);
  expect(out).toMatch(/(PASSED.*){2}Pod crash.*PASSED.*2 of 2 drills passed/s);
});
