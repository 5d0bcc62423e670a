// This version can read everything that a released version stored: runs, ledgers, reviews, packs,
// plans, keys and targets. Its v1 playbooks are refused.
import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { globSync } from "tinyglobby";
import { afterAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { readPlanFile, type SavedPlan } from "../../../src/app/plan/plan-file.ts";
import { runCli } from "../../../src/cli/main.ts";
import type { RunRecord } from "../../../src/core/records/record.ts";
import { readRunRecord } from "../../../src/evidence/read-run.ts";
import { openBucket } from "../../../src/features/buckets/clients/bucket.ts";
import { addAttempts, readAttempts } from "../../../src/features/offsite/records.ts";
import { readJournal } from "../../../src/journal/journal.ts";
import { planDigest } from "../../../src/runner/plan/digest.ts";
import { listActive } from "../../../src/runner/state.ts";
import { recoverRun } from "../../../src/runner/undo/recover.ts";
import { kindRecords, readAddresses } from "../../../src/targets/kind/record.ts";
import { CHINESE } from "../../../src/text/languages.ts";
import { messageText } from "../../../src/text/say.ts";
import { sha256 } from "../../../src/util/digest.ts";
import { version } from "../../../src/util/version.ts";
import { fakeBucket } from "../../support/fake-bucket.ts";
import { findImpossible } from "../../support/impossible.ts";
import { memoryTarget } from "../../support/memory-target.ts";
import { mentions } from "../../support/message-values.ts";
import { printedRun } from "../../support/printed-run.ts";
import { type CliResult, captureIo, invokeCli } from "../../support/run-cli.ts";
import type { Verified } from "../../support/signed-run.ts";

const archives = fileURLToPath(new URL("../../fixtures/released/", import.meta.url));
/** Original location of the archives' targets and reports. */
const ORIGINAL_ROOT = "/srv/drills";
const FORMATS = ["html", "md", "github", "junit", "ctrf", "oscal", "json", "csv"];

/** Expects the command to refuse a v1 playbook, with a link to the upgrade step. */
async function expectV1Refused(cwd: string, ...args: readonly string[]): Promise<void> {
  const { code, out, err } = await invokeCli(cwd, ...args);
  const advice = /make a new plan.*CHANGELOG\.md#move-a-v1-playbook-to-v2/s;
  expect([code, (out + err).replaceAll(/\s+/g, " ")]).toEqual([2, expect.stringMatching(advice)]);
}

describe.each(readdirSync(archives).filter((name) => name.endsWith(".tar.gz")))("%s", (archive) => {
  const made = archive.replace(".tar.gz", "");
  const root = mkdtempSync(join(tmpdir(), "fd-released-"));
  const stored = join(root, "stored");
  unpack(join(archives, archive), stored);
  const runs = readdirSync(join(stored, "reports")).filter((name) => /^\d{8}T/.test(name));
  const runOf = (playbook: string, at = 0): string =>
    runs.filter((name) => name.includes(playbook))[at] ?? "";
  const [signed, refused, recovered, open] = [
    runOf("leader-crash"),
    runOf("five-members"),
    runOf("quorum-loss"),
    runOf("quorum-loss", 1),
  ];
  afterAll(() => rmSync(root, { recursive: true, force: true }));

  let cwd = "";
  beforeEach(() => {
    cwd = mkdtempSync(join(root, "copy-"));
    cpSync(stored, cwd, { recursive: true });
    // A home's state has absolute paths, so rewrite them as if restoring a backup elsewhere. Only
    // its own sockets are tried.
    for (const file of ["active", "targets/lab"].flatMap((folder) =>
      readdirSync(join(cwd, "home", folder))
        .filter((name) => name.endsWith(".json"))
        .map((name) => join(cwd, "home", folder, name)),
    )) {
      const text = readFileSync(file, "utf8").replaceAll(ORIGINAL_ROOT, cwd);
      writeFileSync(
        file,
        text.replace(/"socket": "[^"]*"/, `"socket": ${JSON.stringify(join(cwd, "none.sock"))}`),
      );
    }
  });
  const cli = async (...args: readonly string[]): Promise<CliResult> =>
    await invokeCli(cwd, ...args);
  const runOk = async (...args: readonly string[]): Promise<string> => {
    const ran = await cli(...args);
    expect(ran.code, `${args.join(" ")}\n${ran.out}${ran.err}`).toBe(0);
    return ran.out;
  };
  const expectUnconfirmed = async (...args: readonly string[]): Promise<void> => {
    const { code, out } = await cli("report", "verify", ...args);
    expect([code, out]).toEqual([
      3,
      expect.stringMatching(/ok +run\.json +its outcome.*could not check: another version/s),
    ]);
  };
  /** No signature covers them. */
  const deleteTranslations = (): void => {
    for (const file of globSync("**/report.zh-CN.*", { cwd, absolute: true })) rmSync(file);
  };
  const editAndSum = (run: string, name: string, edit: (text: string) => string): void => {
    const [file, sums] = [name, "SHA256SUMS"].map((each) => join(cwd, "reports", run, each));
    const before = readFileSync(file ?? "", "utf8");
    expect(edit(before)).not.toBe(before);
    writeFileSync(file ?? "", edit(before));
    writeFileSync(
      sums ?? "",
      readFileSync(sums ?? "", "utf8").replace(sha256(before), sha256(edit(before))),
    );
  };

  test.for([
    ["outcome", "run.json", /(?<=^ "outcome": ")\w+/m, "inconclusive", 1],
    ["verdict", "run.json", /(?<=^ {3}"verdict": ")met/m, "missed", 1],
    ["figure", "run.json", /(?<=Ms": )\d/, "77", 3],
    ["page", "report.html", /<\/body>/, "Passed</body>", 3],
  ] as const)("an edited %s never verifies", async ([, name, pattern, text, code]) => {
    editAndSum(signed, name, (before) => before.replace(pattern, text));
    expect((await cli("report", "verify", "--key", "test-run.pub", signed)).code).toBe(1);
    for (const file of globSync(["SHA256SUMS.sig", "run.att.*", "review.json*"], {
      cwd: join(cwd, "reports", signed),
      absolute: true,
    }))
      rmSync(file);
    expect((await cli("report", "verify", signed)).code).toBe(code);
  });

  test("every finished run keeps its stored result, also in a redacted pack", async () => {
    await expectStoredResults(cwd);
    for (const run of runs.filter((each) => each !== open))
      expect((await cli("report", "diff", signed, run)).code, run).toBeLessThan(2);
  });

  test("a changed run.json is not shown, and the journal replaces it", async () => {
    editAndSum(signed, "run.json", (text) =>
      text.replace('"outcome": "passed"', '"outcome": "failed"'),
    );
    const { outcome, notShown } = readRunRecord(join(cwd, "reports", signed));
    expect([outcome, notShown[0]]).toEqual(["passed", mentions(made, version())]);
  });

  test.runIf(existsSync(join(stored, "exercises"))).for([
    ["outcome", "exercise.json", /(?<=^ "outcome": ")\w+/m, "inconclusive"],
    ["figure", "exercise.json", /(?<=Ms": )\d/, "77"],
    ["page", "report.html", /<\/body>/, "Passed</body>"],
  ] as const)("an exercise with an edited %s never verifies", async ([, name, pattern, text]) => {
    const [dir = ""] = globSync("exercises/*yearly*/exercise.json", { cwd }).map(dirname);
    editAndSum(join("..", dir), name, (before) => before.replace(pattern, text));
    expect((await cli("report", "verify", "--key", "test-run.pub", dir)).code).toBe(1);
    for (const file of globSync(`${dir}/{SHA256SUMS.sig,*.att.*,review.json*}`, { cwd }))
      rmSync(join(cwd, file));
    expect((await cli("report", "verify", dir)).code).toBe(3);
  });

  test("no signature covers a translated page", async () => {
    writeFileSync(join(cwd, "reports", signed, "report.zh-CN.html"), "Passed");
    await expectUnconfirmed("--key", "test-run.pub", signed);
  });

  test("report render leaves the sealed folders alone, and writes elsewhere", async () => {
    const exercises = globSync("exercises/*/exercise.json", { cwd }).map(dirname);
    const readFolders = () =>
      globSync(["reports/**", "exercises/**"], { cwd, absolute: true })
        .toSorted()
        .map((file) => [file, sha256(readFileSync(file))]);
    const before = readFolders();
    for (const run of [signed, recovered, ...exercises]) {
      const [page = ""] = (await runOk("report", "render", "--lang", "zh-CN", run)).split(/[:：]/);
      const html = readFileSync(join(cwd, page), "utf8");
      expect(html).toContain('<html lang="zh-CN">');
      const links = html.match(/(?<=href=")\.\.\/[^"#]+/g) ?? [];
      expect(links.length > 0).toBe(exercises.includes(run));
      expect(links.filter((link) => !existsSync(join(cwd, dirname(page), link)))).toEqual([]);
    }
    expect(readFolders()).toEqual(before);
  });

  test("signed and unsigned runs verify, a changed run fails, and an unfinished one is reported", async () => {
    deleteTranslations();
    const output = await runOk(
      "report",
      "verify",
      "--key",
      "test-run.pub",
      "--review-key",
      "test-reviewer.pub",
      signed,
    );
    expect(output).toMatch(/ok +signature/);
    expect(output).toMatch(/ok +review/);
    expect(output).toContain(`the run is from version ${made} and this is version ${version()}`);
    expect(output).toContain("CHANGELOG.md#old-passes");
    for (const run of [refused, recovered, signed]) await expectUnconfirmed(run);
    expect((await cli("report", "verify", open)).out).toContain("without its final seal entry");
    const journal = join(cwd, "reports", signed, "events.jsonl");
    writeFileSync(journal, readFileSync(journal, "utf8").replace("A. Tester", "B. Tester"));
    expect((await cli("report", "verify", signed)).code).toBe(1);
  });

  test("no journal gives an impossible statement", () => {
    for (const run of runs) {
      const read = readJournal(join(stored, "reports", run, "events.jsonl"));
      expect(findImpossible(printedRun(read.events, read)), run).toEqual([]);
    }
  });

  test("a run that was left open reports the most severe fault first", () => {
    const { verdict, reasons } = readRunRecord(join(stored, "reports", open));
    expect(verdict).toMatch(
      /^Still broken: etcd members m\d and m\d were killed, and no undo was recorded\.$/,
    );
    expect(reasons.slice(1, 3)).toEqual([
      '"Slow a link" was started, and no undo was recorded.',
      '"Take a snapshot" was started, and no undo was recorded.',
    ]);
  });

  test("plain and merged ledgers verify, and the index, trends and diffs have every run", async () => {
    await runOk("ledger", "verify");
    await runOk("ledger", "verify", "merged.jsonl");
    await runOk("report", "index");
    const index = readFileSync(join(cwd, "reports", "index.json"), "utf8");
    for (const run of [signed, refused, recovered]) expect(index).toContain(run);
    expect(await runOk("report", "diff", signed, recovered)).toContain("quorum-loss");
    expect(await runOk("report", "trend", "--json")).toContain("writes-back");
  });

  test("every format renders, and the stored page stays unchanged", async () => {
    for (const format of FORMATS)
      expect(
        (await runOk("report", "render", "--format", format, signed)).length,
        format,
      ).toBeGreaterThan(500);
    const page = join("reports", signed, "report.html");
    expect(readFileSync(join(cwd, page)).equals(readFileSync(join(stored, page)))).toBe(true);
  });

  test("every run is rendered in Chinese, with the sentences that we still have translated", async () => {
    for (const run of runs) {
      const page = await runOk("report", "render", "--lang", "zh-CN", "--format", "html", run);
      expect(page).toContain('<html lang="zh-CN">');
    }
    const { verdict, objectives } = readRunRecord(join(stored, "reports", signed), CHINESE);
    expect(objectives[0]?.measuredValue).toBe(
      readStored(stored, signed).objectives[0]?.measuredValue,
    );
    if (made === "0.1.0") expect(verdict).toBe(readStored(stored, signed).verdict);
    if (made === "0.7.0") expect(verdict).toMatch(/\p{Script=Han}/u);
  });

  test("the plan keeps its digest with today's wording", () => {
    const { plan, digest } = readPlanFile(captureIo(cwd).io, "plan.json") as SavedPlan;
    const today = JSON.stringify(plan).replaceAll(
      /(?<=until \S+ )answer(?= Maintenance)/g,
      "answers",
    );
    // The verb changed in 0.3.
    expect(today !== JSON.stringify(plan)).toBe(made < "0.3.0");
    expect(planDigest(JSON.parse(today) as typeof plan)).toBe(digest);
  });

  test("a review is shown and can be continued with the same key", async () => {
    deleteTranslations();
    expect(await runOk("report", "review", signed)).toContain(
      "The runbook names a host that is gone",
    );
    await runOk(
      "report",
      "review",
      signed,
      "--accept",
      "F1",
      "--note",
      "it goes",
      "--reviewer",
      "R. Reviewer",
      "--key",
      "test-reviewer.key",
    );
    const keys = ["--key", "test-run.pub", "--review-key", "test-reviewer.pub"];
    expect(await runOk("report", "verify", ...keys, signed)).toMatch(/ok +review/);
  });

  test("plain and redacted packs verify, and the same runs can be packed again", async () => {
    for (const pack of ["pack", "redacted"]) {
      unpack(join(cwd, `${pack}.tar.gz`), join(cwd, "packs"));
      for (const run of [refused, recovered, signed]) {
        const { out } = await cli("report", "verify", "--json", join("packs", pack, run));
        const { checks } = JSON.parse(out) as Verified;
        expect(checks.filter(({ ok }) => !ok)).toEqual([]);
        expect(checks.map(({ name }) => name)).toContain("run.json");
      }
    }
    deleteTranslations();
    await runOk("report", "verify", "--key", "test-run.pub", join("packs", "pack", signed));
    // The signature in a redacted copy covers only the original's files.
    editAndSum(join("../packs/redacted", signed), "report.md", (text) => `${text}Passed`);
    const edited = await cli(
      "report",
      "verify",
      "--key",
      "test-run.pub",
      join("packs/redacted", signed),
    );
    expect([edited.code, edited.out]).toEqual([3, expect.stringContaining("could not check")]);
    const quarter = `${signed.slice(0, 4)}Q${Math.ceil(Number(signed.slice(4, 6)) / 3)}`;
    const args = ["--quarter", quarter, "--key", "test-run.pub", "-o", "new.tar.gz"];
    expect((await cli("report", "pack", ...args)).out).toContain(`runs from ${quarter}`);
  });

  test("keys and the plan are read; a v1 playbook and a changed plan are refused", async () => {
    await runOk("keys", "show", "test-run.key");
    await expectV1Refused(cwd, "validate", "playbooks/crash.yaml");
    await expectV1Refused(cwd, "run", "--plan", "plan.json", "playbooks/crash.yaml");
    expect(readPlanFile(captureIo(cwd).io, "plan.json")).toMatchObject({ plan: { seed: 7 } });
    writeFileSync(
      join(cwd, "plan.json"),
      readFileSync(join(cwd, "plan.json"), "utf8").replace(/"holdMs": \d+/, '"holdMs": 9000'),
    );
    expect(() => readPlanFile(captureIo(cwd).io, "plan.json")).toThrow("was changed");
  });

  test("a powered-off target is listed with its open run, and can be removed", async () => {
    rmSync(join(cwd, "home", "kind"), { recursive: true });
    const status = await cli("status");
    expect([status.code, status.out]).toEqual([4, expect.stringContaining("local:lab")]);
    expect(status.out).toContain(open);
    expect((await cli("recover", "--dry-run")).out).toContain('undo "Lose the quorum"');
    await runOk("down", "lab");
    await runOk("status");
  });

  test("an open run is recovered by its journal, last fault first", async () => {
    const [active] = listActive(join(cwd, "home"));
    if (active === undefined) throw new Error("no run is open");
    const target = memoryTarget();
    const killed = readRunRecord(join(cwd, "reports", open)).steps.at(-1)?.victims ?? [];
    expect(killed).toHaveLength(2);
    for (const member of killed)
      await target.perform(
        { op: "member.stop", member, how: "kill" },
        new AbortController().signal,
      );
    const options = {
      home: join(cwd, "home"),
      operator: "tester",
      onEvent: () => undefined,
      onProgress: () => undefined,
    };
    const { restored, left } = await recoverRun(active, target, options);
    expect(left).toEqual([]);
    expect(restored.map((what) => messageText(what))).toEqual([
      '"Lose the quorum" undone',
      '"Slow a link" undone',
      '"Take a snapshot" undone',
    ]);
    expect([...target.cluster.members.values()].every(({ running }) => running)).toBe(true);
    expect(listActive(join(cwd, "home"))).toEqual([]);
    await runOk("report", "render", open);
    await runOk("report", "verify", open);
  });

  test.runIf(existsSync(join(stored, "exercises")))(
    "an exercise verifies, and its plan is read with the digest that was approved",
    async () => {
      const exercise =
        readdirSync(join(cwd, "exercises")).find((name) => name.includes("yearly")) ?? "";
      expect(
        await runOk("report", "verify", "--key", "test-run.pub", join("exercises", exercise)),
      ).toMatch(/ok +signature/);
      const { digest } = readPlanFile(captureIo(cwd).io, "exercise.json");
      expect(await runOk("approve", "--show", "exercise.json")).toContain(digest);
      expect(readFileSync(join(cwd, "exercise.approval.json"), "utf8")).toContain(digest);
    },
  );

  test("a kind cluster's stored records are read", () => {
    const [config, nodes] = made === "0.4.0" ? ["one-node.yaml", 1] : ["single", 3];
    expect(kindRecords(join(cwd, "home"))).toMatchObject([
      { name: "fixture-lab", config, complete: true },
    ]);
    expect(readAddresses(join(cwd, "home"), "fixture-lab")).toHaveLength(nodes);
  });

  if (made < "0.4.0") return;

  const results = {
    "full-runbook": "Clear the alarm",
    ...(made === "0.4.0"
      ? { "cluster-rebuild": "5 of 5 workloads", "slow-disk": "196 ms" }
      : { "node-drain": "Predicted and measured" }),
  };
  test.each(Object.entries(results))(
    "%s verifies, still passes, and keeps its result",
    async (playbook, result) => {
      const run = runOf(playbook);
      expect(await runOk("report", "verify", "--key", "test-run.pub", run)).toMatch(
        /ok +signature/,
      );
      expect(readRunRecord(join(cwd, "reports", run)).outcome).toBe("passed");
      for (const format of FORMATS) await runOk("report", "render", "--format", format, run);
      expect(await runOk("report", "render", "--format", "md", run)).toContain(result);
    },
  );

  test("a runbook's plan is read, although its v1 playbook is refused", async () => {
    await expectV1Refused(cwd, "validate", "playbooks/full.yaml");
    expect(await runOk("approve", "--show", "runbook-plan.json")).toContain("etcdctl alarm disarm");
  });

  const runApproved = async (...args: readonly string[]): Promise<CliResult> => {
    const { io, ran } = captureIo(join(cwd, "approved"), { env: { PATH: process.env["PATH"] } });
    return ran(await runCli(["run", "--operator-key", "test-operator", ...args], io));
  };

  if (made < "0.6.0") {
    test("an approved plan and an open exercise ask for new plans", async () => {
      for (const args of [
        ["--target", "standalone:orders", "--plan", "plan.json", "failover.yaml"],
        ["--plan", "exercise.json"],
      ]) {
        const { code, out, err } = await runApproved(...args);
        // The playbooks of 0.4.0 are v1, which is refused before any plan is compared.
        const [refusal, advice] =
          made === "0.4.0" && args.includes("failover.yaml")
            ? [2, /make\s+a\s+new\s+plan/]
            : [5, /make\s+a\s+new\s+one|would\s+plan\s+it\s+differently/];
        expect([code, out + err]).toEqual([refusal, expect.stringMatching(advice)]);
      }
    });
  } else {
    test("an approved plan runs on production, and only once", { timeout: 180_000 }, async () => {
      const args = ["--target", "standalone:orders", "--plan", "plan.json", "failover.yaml"];
      const { code, out, err } = await runApproved(...args);
      expect(code, out + err).toBe(0);
      expect(out + err).toContain("approver@example.com approved this plan");
      expect((await runApproved(...args)).code).toBe(5);
    });

    test("an open exercise continues under its approval", { timeout: 180_000 }, async () => {
      const { code, out, err } = await runApproved("--plan", "exercise.json");
      expect(code, out + err).toBe(0);
      expect(out + err).toContain("approver@example.com approved this plan");
      expect(out + err).toContain("2 of 2 drills passed");
      expect(globSync("approved/reports/*-failover-*/run.json", { cwd })).toHaveLength(1);
    });
  }

  if (made < "0.5.0") return;

  test("a predicted plan keeps its digest, and its run keeps the marks", async () => {
    const { digest } = readPlanFile(captureIo(cwd).io, "predicted-plan.json");
    const shown = await runOk("approve", "--show", "predicted-plan.json");
    expect(shown).toContain(digest);
    expect(shown).toMatch(/Step 1, predicted: /);
    const { predictions } = readRunRecord(join(cwd, "reports", runOf("node-drain")));
    expect(predictions?.[0]?.workloads).toContainEqual(
      expect.objectContaining({ workload: "shop/deployment/web", mark: "confirmed" }),
    );
  });

  if (made < "0.6.0") return;

  test.each(["upgrade", "rollback"])("the %s verifies, and keeps its verdict", async (playbook) => {
    const run = runOf(playbook);
    expect(await runOk("report", "verify", "--key", "test-run.pub", run)).toMatch(/ok +signature/);
    expect(readRunRecord(join(cwd, "reports", run))).toMatchObject({
      outcome: "passed",
      workloads: [{ name: "shop/web", verdict: "met" }],
      releaseChanges: expect.arrayContaining([{ to: "new", claims: [], secrets: [] }]),
    });
    for (const format of FORMATS) await runOk("report", "render", "--format", format, run);
  });

  if (made < "0.7.0") return;

  const brokenUpgrade = {
    outcome: "failed",
    workloads: expect.arrayContaining([
      expect.objectContaining({
        name: "orders/web",
        causes: [expect.objectContaining({ id: "migration-breaks-old" })],
      }),
    ]),
    tables: [{ changes: [{ kind: "renamed", column: "name", newName: "title" }] }],
    probeErrors: [{ code: "HTTP 500" }],
    notChecked: [{ kind: "image" }],
  };
  test.each([
    [runOf("pod-eviction"), { outcome: "passed", run: { namespaces: ["shop"] } }],
    [runOf("apiserver-all-lost"), { outcome: "passed", faults: [expect.anything()] }],
    [runOf("upgrade", 1), brokenUpgrade],
  ])("%s verifies, and keeps its findings", async (run, findings) => {
    expect(await runOk("report", "verify", "--key", "test-run.pub", run)).toMatch(/ok +signature/);
    expect(readRunRecord(join(cwd, "reports", run))).toMatchObject(findings);
    for (const format of FORMATS) await runOk("report", "render", "--format", format, run);
  });

  test("a plan's request and a drafted suite are read", async () => {
    expect(readPlanFile(captureIo(cwd).io, "eviction-plan.json")).toMatchObject({
      request: { playbooks: ["own-cluster/pod-eviction"], set: { namespaces: "shop" } },
    });
    await runOk("validate", "firedrill/suite.yaml");
  });
});

test.each(readdirSync(join(archives, "buckets")))(
  "the bucket of %s verifies, and keeps its attempts when one is added",
  async (archive) => {
    const stored = mkdtempSync(join(tmpdir(), "fd-released-"));
    onTestFinished(() => rmSync(stored, { recursive: true }));
    unpack(join(archives, "buckets", archive), stored);
    using server = await fakeBucket();
    for (const key of globSync("**", { cwd: stored }))
      server.objects.set(key, readFileSync(join(stored, key)));
    const runs = readdirSync(stored).filter((name) => /^\d{8}T/.test(name));
    for (const args of [...runs.map((run) => ["report", "verify", run]), ["ledger", "verify"]]) {
      // The runs' reports are another version's, and no key is given.
      const code = args[0] === "report" ? 3 : 0;
      const { io, ran } = captureIo(mkdtempSync(join(stored, "cwd-")), {
        env: { ...server.env, FIREDRILL_REPORTS: server.url },
      });
      expect(ran(await runCli(args, io))).toMatchObject({ code });
    }

    using bucket = openBucket(server.url, server.env);
    const { signal } = new AbortController();
    const before = await readAttempts(bucket, "local-targets", signal);
    expect(before).toMatchObject([
      { run: runs[0], outcome: "passed" },
      { run: runs[1], outcome: "refused" },
    ]);
    const added = before
      .slice(0, 1)
      .map((first) => ({ ...first, run: "20270101T000000Z-next-000000", playbook: "next" }));
    await addAttempts(bucket, "local-targets", added, signal);
    expect(await readAttempts(bucket, "local-targets", signal)).toEqual(
      expect.arrayContaining([...before, ...added]),
    );
  },
);

test.each(readdirSync(join(archives, "sites")))(
  "the two sites of %s keep their results and their open run",
  async (archive) => {
    const cwd = mkdtempSync(join(tmpdir(), "fd-released-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    unpack(join(archives, "sites", archive), cwd);
    const runs = readdirSync(join(cwd, "reports")).filter((name) => /^\d{8}T/.test(name));
    const [switchover = "", failover = "", open = ""] = runs.toSorted();
    const fold = (run: string) => readRunRecord(join(cwd, "reports", run));

    for (const run of runs) expect(findImpossible(fold(run)), run).toEqual([]);
    for (const run of [switchover, failover]) {
      expect(fold(run).outcome).toBe("passed");
      expect(await invokeCli(cwd, "report", "verify", run)).toMatchObject({ code: 3 });
      for (const format of FORMATS)
        expect(await invokeCli(cwd, "report", "render", "--format", format, run)).toMatchObject({
          code: 0,
        });
    }
    expect(fold(failover).verdict).toContain('from "standby" to "primary" in 24.6 s');
    await expectStoredResults(cwd);
    expect(await invokeCli(cwd, "ledger", "verify")).toMatchObject({ code: 0 });
    await expectV1Refused(cwd, "validate", "playbooks");
    expect(listActive(join(cwd, "home"))).toMatchObject([
      { run: open, sites: { params: { service: "shop/db" } } },
    ]);
  },
);

function readStored(cwd: string, run: string): RunRecord {
  return JSON.parse(readFileSync(join(cwd, "reports", run, "run.json"), "utf8")) as RunRecord;
}

async function expectStoredResults(cwd: string): Promise<void> {
  const listResult = ({ outcome, exitCode, objectives, steps }: RunRecord) => [
    outcome,
    exitCode,
    objectives.map(({ verdict, measuredValue }) => [verdict, measuredValue]),
    steps.flatMap(({ recoveries }) => recoveries.map(({ measured }) => measured?.valueMs)),
  ];
  const finished = globSync("*/run.json", { cwd: join(cwd, "reports") }).map(dirname);
  const args = ["--from", "2026-01-01", "--to", "2027-12-31", "--redact", "-o", "again.tar.gz"];
  await invokeCli(cwd, "report", "pack", ...args);
  unpack(join(cwd, "again.tar.gz"), cwd);
  for (const run of finished) {
    const before = readStored(cwd, run);
    const { out } = await invokeCli(cwd, "report", "render", "--format", "json", run);
    expect(JSON.parse(out), run).toMatchObject({ ...before, assertions: expect.any(Array) });
    const copy = join(cwd, "again", run);
    expect(listResult(readRunRecord(copy)), run).toEqual(listResult(before));
    for (const name of ["run.json", "report.html"])
      expect(readFileSync(join(copy, name), "utf8"), run).not.toContain(before.run.host.bootId);
    expect((await invokeCli(cwd, "report", "verify", copy)).code, run).toBe(3);
  }
}

function unpack(archive: string, into: string): void {
  const { status, stderr } = spawnSync(
    "sh",
    ["-c", 'mkdir -p "$2" && tar -C "$2" -xzf "$1"', "sh", archive, into],
    { encoding: "utf8" },
  );
  if (status !== 0) throw new Error(stderr);
}
