// Plans that releases made of their playbooks, run by a package in which those have all changed.
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { extractSync } from "tar";
import { globSync } from "tinyglobby";
import {
  afterAll,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
  vi,
} from "vitest";
import { calls } from "../../../src/api/calls.ts";
import { readPlanFile, type SavedPlan } from "../../../src/app/plan/plan-file.ts";
import {
  readNamedPlaybooks,
  SHIPPED_PLAYBOOKS,
} from "../../../src/app/playbooks/load-playbooks.ts";
import { ARCHIVED_VERSIONS, readReleasedPlaybooks } from "../../../src/app/playbooks/released.ts";
import { runCli } from "../../../src/cli/main.ts";
import type { RunRecord } from "../../../src/core/records/record.ts";
import { runPlaybooks } from "../../../src/features/fleet/app/run-playbooks.ts";
import { fleetPrinter } from "../../../src/features/fleet/cli/print.ts";
import type { FleetCluster } from "../../../src/features/fleet/clusters.ts";
import { OPERATOR_KEY } from "../../../src/features/fleet/credentials.ts";
import type { Fleet } from "../../../src/features/fleet/settings.ts";
import { ENGLISH } from "../../../src/text/say.ts";
import { sha256 } from "../../../src/util/digest.ts";
import { type CapturedIo, captureIo } from "../../support/run-cli.ts";

vi.mock("../../../src/util/files/package-files.ts", async (original) => {
  const real = await original<typeof import("../../../src/util/files/package-files.ts")>();
  const copy = mkdtempSync(join(tmpdir(), "fd-changed-"));
  const packageFile = (path: string) =>
    path.startsWith("playbooks") ? path.replace("playbooks", copy) : real.packageFile(path);
  return { ...real, packageFile };
});
// A fleet knows only clusters. The backups are junk, so no restore tools are needed.
vi.mock("../../../src/app/target/open-target.ts", async (original) => {
  const real = await original<typeof import("../../../src/app/target/open-target.ts")>();
  const openTarget: typeof real.openTarget = async (io, name, ...rest) => {
    const opened = await real.openTarget(io, { ...name, type: "standalone" }, ...rest);
    return {
      ...opened,
      needs: async () => [],
      describe: (...args) => opened.describe(...args).replaceAll(cwd, PLANNED_IN),
    };
  };
  return { ...real, openTarget };
});
vi.setConfig({ testTimeout: 120_000 });

/** The plans name a scratch folder below this one. */
const PLANNED_IN = "/tmp/drills-5oFE";
const playbook = "backup-rehearsal";
const target = "standalone:orders";
const set = { backup: "/first.db", fetch: "echo junk" };

let cwd: string;
let captured: CapturedIo;

beforeAll(() => {
  cpSync(join(import.meta.dirname, "../../../playbooks"), SHIPPED_PLAYBOOKS, { recursive: true });
  for (const file of globSync("**/*.yaml", { cwd: SHIPPED_PLAYBOOKS, absolute: true }))
    appendFileSync(file, "# changed\n");
});

function unpack(version: string): void {
  cwd = mkdtempSync(join(tmpdir(), "fd-released-"));
  extractSync({
    file: join(import.meta.dirname, `../../fixtures/released/plans/${version}.tar.gz`),
    cwd,
    preserveOwner: false,
  });
  const env = {
    PATH: process.env["PATH"],
    FIREDRILL_OFFLINE: "1",
    FIREDRILL_SSH_KEY: join(cwd, "test-operator"),
  };
  captured = captureIo(cwd, { env });
  onTestFinished(() => rmSync(cwd, { recursive: true }));
}

afterAll(() => rmSync(SHIPPED_PLAYBOOKS, { recursive: true }));

function runPlan(name: string): Promise<number> {
  const values = Object.entries(set).flatMap((pair) => ["--set", pair.join("=")]);
  return runCli(["run", "--target", target, "--plan", "plan.json", ...values, name], captured.io);
}

function runInFleet(): Promise<void> {
  cpSync(join(cwd, "test-operator"), join(cwd, OPERATOR_KEY));
  const fleet = {
    clusters: { settings: {}, defaults: {} },
    playbooks: { run: [playbook], set },
    approvals: { allowedSigners: "signers" },
  };
  const places = { mounts: cwd, source: cwd, playbooks: cwd, credentials: cwd };
  const pod = {
    ...places,
    fleet: fleet as unknown as Fleet,
    io: captured.io,
    language: ENGLISH,
    print: fleetPrinter(ENGLISH),
  };
  return runPlaybooks(
    pod,
    { name: "orders", environment: "production" } as FleetCluster,
    new Map(),
  );
}

describe.each(ARCHIVED_VERSIONS)("of %s", (version) => {
  beforeEach(() => unpack(version));

  test.each<[string, () => Promise<unknown>]>([
    ["a plan", () => runPlan(playbook)],
    [
      "a plan that is given the shipped file's path",
      () => runPlan(join(SHIPPED_PLAYBOOKS, `${playbook}.yaml`)),
    ],
    [
      "a plan in the library",
      () => calls.run(captured.io, { playbook, target, set, plan: "plan.json" }),
    ],
    ["a plan in a fleet", runInFleet],
    ["an open exercise", () => runCli(["run", "--plan", "exercise.json"], captured.io)],
  ])("%s runs as it was approved", async (_name, run) => {
    const before = globSync("reports/*/run.json", { cwd });
    await run();
    const { out, err } = captured.ran(0);
    const added = globSync("reports/*/run.json", { cwd, ignore: before });
    const records = added.map(
      (file) => JSON.parse(readFileSync(join(cwd, file), "utf8")) as RunRecord,
    );
    expect(records, out + err).toMatchObject([
      { approval: {}, verdict: expect.stringContaining("is not an etcd snapshot") },
    ]);
    expect(err).toContain(`note: using "etcd/backup-rehearsal" of Firedrill ${version}`);
  });

  test("a user's edited copy still voids the plan", async () => {
    writeFileSync(
      join(cwd, `${playbook}.yaml`),
      `${readReleasedPlaybooks(version).get(playbook)}# edited\n`,
    );
    expect(await runPlan(playbook)).toBe(5);
  });
});

test("a variant gets its released text, and another variant does not", async () => {
  unpack("0.4.0");
  const { plan } = readPlanFile(captured.io, "variant.json") as SavedPlan;
  const read = async (variant: string) =>
    (await readNamedPlaybooks(captured.io, ["etcd-leader-lost"], { variant }, plan)).files[0]?.text;
  expect(sha256((await read("frozen")) ?? "")).toBe(plan.playbook.sha256);
  expect(await read("crashed")).toContain("# changed");
});

test("the released playbooks' runbooks are unchanged, so the archive can do without them", () => {
  const released = ARCHIVED_VERSIONS.flatMap((version) => [
    ...readReleasedPlaybooks(version).values(),
  ]).join("");
  // Those for sites have example addresses, so they run only as copies, with copied runbooks.
  const runbooks = globSync("*/*.md", { cwd: SHIPPED_PLAYBOOKS, ignore: "sites/*" }).filter(
    (file) => released.includes(file.replace(/.*\//, "")),
  );
  const texts = runbooks
    .toSorted()
    .map((file) => readFileSync(join(SHIPPED_PLAYBOOKS, file), "utf8"));
  expect(sha256(texts.join(""))).toBe(
    "96a2c834113c4b1ce507d088a1fad19081bb842221e8485839e1804b41fbba93",
  );
});
