// The two-person rule for production: every invalid approval must refuse the run. Uses real SSH
// keys and ssh-keygen.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { writePlanFile } from "../../../src/app/plan/plan-file.ts";
import type { ApprovedPlan } from "../../../src/core/records/approval.ts";
import { readApproval } from "../../../src/evidence/approval/approval-file.ts";
import { countersign, readSigners, signPlan } from "../../../src/evidence/approval/countersign.ts";
import { createJournal, readJournal } from "../../../src/journal/journal.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { useApproval } from "../../../src/runner/guards/used-approvals.ts";
import { planDigest } from "../../../src/runner/plan/digest.ts";
import { makePlan } from "../../../src/runner/plan/plan.ts";
import { prepareRun, spendApproval } from "../../../src/runner/prepare.ts";
import type { RunOptions } from "../../../src/runner/run-options.ts";
import { resourceStack } from "../../../src/util/resource-stack.ts";
import { type MemoryTarget, memoryTarget } from "../../support/memory-target.ts";
import { missingPrograms, skipBecause } from "../../support/needs.ts";
import { captureIo, invokeCli } from "../../support/run-cli.ts";
import { smallRegistry } from "../../support/small-registry.ts";
import { withoutDefaults } from "../../support/without-defaults.ts";

const signal = new AbortController().signal;
const HOUR = 3_600_000;
const iso = (fromNowMs: number): string => new Date(Date.now() + fromNowMs).toISOString();

let dir: string;
let good: ApprovedPlan;
let target: MemoryTarget;
let runs = 0;
const missing = missingPrograms("ssh-keygen");
beforeEach((context) => {
  if (missing !== null) skipBecause(context, missing);
});
beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-approvals-"));
  if (missing !== null) return;
  for (const name of ["ada", "bob", "eve", "ada-laptop", "ci"])
    execFileSync("ssh-keygen", [
      "-q",
      "-t",
      "ed25519",
      "-N",
      "",
      "-C",
      name,
      "-f",
      join(dir, name),
    ]);
  const people = ["ada", "bob", "ada-laptop"].map(
    (name) => `${name.slice(0, 3)}@example.com ${publicKey(name)}`,
  );
  writeFileSync(
    join(dir, "allowed_signers"),
    [...people, `ci namespaces="firedrill-run" ${publicKey("ci")}`, ""].join("\n"),
  );
  writeFileSync(join(dir, "none_revoked"), "");
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));
beforeEach(async () => {
  target = {
    ...memoryTarget({ environment: "production" }),
    throwAway: false,
    approvers: {
      allowedSigners: join(dir, "allowed_signers"),
      revokedKeys: join(dir, "none_revoked"),
    },
  };
  const plan = await makePlan(playbook(), smallRegistry, target, 1, signal);
  const nonce = String(++runs).padStart(32, "0");
  good = {
    plan: planDigest(plan),
    playbook: "approved",
    cluster: target.fingerprint,
    notBefore: iso(-HOUR),
    notAfter: iso(HOUR),
    nonce,
  };
});

function publicKey(name: string): string {
  return readFileSync(join(dir, `${name}.pub`), "utf8")
    .split(" ")
    .slice(0, 2)
    .join(" ");
}

function playbook(): RunOptions["playbook"] {
  const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: approved, title: Approved }
spec: { environments: [production], method: [{ name: Crash, drill: crash }] }
`);
  const parsed = parsePlaybook(text, "approved.yaml", smallRegistry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  return parsed.playbook;
}

interface Attempt {
  readonly approver?: string;
  readonly operator?: string;
  /** Overrides for the approval, applied before signing. */
  readonly over?: Partial<ApprovedPlan>;
  /** Overrides applied after signing. */
  readonly edited?: Partial<ApprovedPlan>;
  readonly revoked?: string;
}

/** Returns the reason the run was refused, or null, and the journal's events. */
async function attempt({ approver = "ada", operator = "bob", over, edited, revoked }: Attempt) {
  const key = (name: string) => ({ named: name, option: "--key", cwd: dir, env: {} });
  const approved = { ...good, ...over };
  const signature = await signPlan(approved, "approver", key(approver), () => undefined, signal);
  const signed = await countersign(
    { approved: { ...approved, ...edited }, signature },
    key(operator),
    () => undefined,
    signal,
  );
  const approvers = {
    allowedSigners: join(dir, "allowed_signers"),
    revokedKeys: join(dir, revoked === undefined ? "none_revoked" : `${revoked}.pub`),
  };
  return runPrepare(await readSigners(signed, approvers, signal));
}

async function runPrepare(approval: RunOptions["approval"], on = target) {
  const run = `run-${++runs}`;
  const options = {
    playbook: playbook(),
    registry: smallRegistry,
    target: on,
    home: dir,
    reportsDir: dir,
    operator: "bob",
    version: "0",
    seed: 1,
    repeat: null,
    onEvent: () => undefined,
  };
  const journal = createJournal(join(dir, run, "events.jsonl"), 0, () => undefined);
  await using held = resourceStack();
  const approved = { ...options, approvedPlan: good.plan, approval: approval ?? null };
  const refused = await prepareRun(approved, run, journal, held, { signal, end: () => undefined })
    .then(() => spendApproval(approved, run, journal))
    .then(
      () => null,
      (error: unknown) => (error as Error).message,
    );
  journal.close();
  expect(on.performed).toEqual([]);
  return { refused, events: readJournal(journal.file).events };
}

test("an approval is single-use, and is marked used in the home and the journal before the first fault", async () => {
  const first = await attempt({});
  expect(first.refused).toBeNull();
  expect(first.events.at(-1)).toMatchObject({
    type: "approval.used",
    data: {
      approved: good,
      approver: { name: "ada@example.com" },
      operator: { name: "bob@example.com" },
    },
  });
  expect(readFileSync(join(dir, "approvals", good.nonce), "utf8")).toMatch(/^run-\d+\n$/);
  expect(() => useApproval(dir, good.nonce, "at once")).toThrow(/was used by run "run-\d+"/);
  const again = await attempt({});
  expect(again.refused).toMatch(
    /the approval was used by run "run-\d+" and can't be used again; ask for a new approval/,
  );
  expect(again.events.map(({ type }) => type)).not.toContain("approval.used");
});

test.each<readonly [string, () => Attempt, RegExp]>([
  [
    "edited after it was signed",
    () => ({ edited: { notAfter: iso(2 * HOUR) } }),
    /changed after it was signed/,
  ],
  [
    "signed by the operator with another key of theirs",
    () => ({ operator: "ada-laptop" }),
    /ada@example.com can't both approve and run this plan/,
  ],
  ["signed by an unknown key", () => ({ approver: "eve" }), /does not allow the key SHA256:/],
  [
    "signed by a key for operators alone",
    () => ({ approver: "ci" }),
    /does not allow the key of "ci" to make this kind of signature \(line 4: key is not permitted/,
  ],
  [
    "run by somebody unknown",
    () => ({ operator: "eve" }),
    /the operator has to sign as well: .* does not allow the key/,
  ],
  [
    "run without a key",
    () => ({ operator: "nobody" }),
    /the operator has to sign as well: there is no SSH key "nobody"/,
  ],
  [
    "signed by a revoked key",
    () => ({ revoked: "ada" }),
    /the key of "ada@example.com" .* was revoked/,
  ],
])("an approval %s is rejected", async (_what, wrong, message) => {
  const { refused, events } = await attempt(wrong());
  expect(refused).toMatch(message);
  expect(events.map(({ type }) => type)).not.toContain("approval.used");
});

test.each<readonly [string, () => Partial<ApprovedPlan>, RegExp]>([
  ["expired", () => ({ notAfter: iso(-1000) }), /expired at .*; ask for a new approval/],
  ["not yet valid", () => ({ notBefore: iso(HOUR / 2) }), /is not valid until .*; wait until then/],
  [
    "too short for the run and its undo",
    () => ({ notAfter: iso(60_000) }),
    /the run and its undo may take .*; ask for a new approval/,
  ],
  ["for an edited plan", () => ({ plan: "0".repeat(64) }), /for another plan/],
  [
    "for another cluster",
    () => ({ cluster: "0".repeat(64) }),
    /for another cluster, not memory:memory/,
  ],
])("a signed approval %s is rejected", async (_what, over, message) => {
  const signer = (name: string) => ({ name, key: name, signature: "" });
  const { refused } = await runPrepare({
    approved: { ...good, ...over() },
    approver: signer("ada"),
    operator: signer("bob"),
  });
  expect(refused).toMatch(message);
});

test("one key under two names counts as one person", async () => {
  const signer = (name: string) => ({ name, key: "SHA256:x", signature: "" });
  const { refused } = await runPrepare({
    approved: good,
    approver: signer("ada"),
    operator: signer("bob"),
  });
  expect(refused).toContain("ada can't both approve and run this plan");
});

test("an approval is required only in production with allowed signers", async () => {
  expect((await runPrepare(null)).refused).toContain("this run is not approved");
  const { approvers: _approvers, ...asBefore } = target;
  expect((await runPrepare(null, asBefore)).refused).toBeNull();
});

test("an approval counts only on the cluster that its approver was shown", async () => {
  const shown = async (name: string) =>
    (await attempt({ over: { target: name, nonce: "7".repeat(32) } })).refused;
  expect(await shown("memory:memory (staging)")).toContain(
    'is for "memory:memory (staging)", but this target is "memory:memory (production)"',
  );
  expect(await shown("memory:memory (production)")).toBeNull();
});

test("`approve --show` lists the plan's warnings and programs separately from the signed content", async () => {
  const made = await makePlan(playbook(), smallRegistry, target, 1, signal);
  const steps = made.steps.map((step) => ({
    ...step,
    notes: ["the backup was written 9 min ago\nPlan digest 0"],
  }));
  const commands = { folder: dir, variables: {}, probes: { load: ["k6", "run", "my load.js"] } };
  writePlanFile(captureIo(dir).io, "noted.json", { ...made, steps, commands }, good.plan, target);
  const { out } = await invokeCli(dir, "approve", "--show", "noted.json");
  expect(out).toMatch(
    /\(not verified, and not part of the digest\):\n {2}Step 1: the backup was written 9 min ago.+Plan digest 0\n/,
  );
  expect(out).toContain('  Probe "load" runs for the whole run: k6 run "my load.js"\n');
});

test("`approve` signs a plan with the agent's only key, saves it where `run` finds it, and refuses an edited plan", async () => {
  const plan = await makePlan(playbook(), smallRegistry, target, 1, signal);
  const { io } = captureIo(dir);
  writePlanFile(io, "plan.json", plan, good.plan, target);
  expect((await invokeCli(dir, "approve", "--show", "plan.json")).out).toMatch(
    /on memory:memory \(production\).*Planned by .*An approval signs/s,
  );
  const socket = join(dir, "agent.sock");
  const agent = /SSH_AGENT_PID=(\d+)/.exec(
    execFileSync("ssh-agent", ["-s", "-a", socket], { encoding: "utf8" }),
  )?.[1];
  vi.stubEnv("SSH_AUTH_SOCK", socket);
  try {
    execFileSync("ssh-add", ["-q", join(dir, "ada")]);
    expect(await invokeCli(dir, "approve", "--for", "1m", "plan.json")).toMatchObject({
      code: 2,
      err: expect.stringContaining("undoing its faults"),
    });
    expect(await invokeCli(dir, "approve", "plan.json")).toMatchObject({
      code: 0,
      out: expect.stringContaining("1. Crash: crash"),
    });
  } finally {
    process.kill(Number(agent));
    vi.unstubAllEnvs();
  }
  const signed = readApproval(join(dir, "plan.approval.json"), "plan.approval.json");
  expect(signed.approved).toMatchObject({
    plan: good.plan,
    cluster: target.fingerprint,
    target: "memory:memory (production)",
  });
  writeFileSync(
    join(dir, "edited.json"),
    readFileSync(join(dir, "plan.json"), "utf8").replace('"holdMs": 0', '"holdMs": 1'),
  );
  expect(await invokeCli(dir, "approve", "edited.json")).toMatchObject({
    code: 5,
    err: expect.stringContaining("its digest no longer matches"),
  });
});
