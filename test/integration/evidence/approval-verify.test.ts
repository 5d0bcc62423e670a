// Tests `report verify` on an approved run, with real SSH keys and an approval inserted into a
// sample run's journal.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import type { ApprovedPlan, UsedApproval } from "../../../src/core/records/approval.ts";
import type { RunEvent } from "../../../src/core/records/event.ts";
import { signPlan } from "../../../src/evidence/approval/countersign.ts";
import { writeReports } from "../../../src/evidence/reports.ts";
import { planDigest } from "../../../src/runner/plan/digest.ts";
import { sha256 } from "../../../src/util/digest.ts";
import { missingPrograms, skipBecause } from "../../support/needs.ts";
import { invokeCli } from "../../support/run-cli.ts";
import { type SignedRun, signedRun, type Verified } from "../../support/signed-run.ts";

const signal = new AbortController().signal;
let keys: string;
let sample: SignedRun;
const missing = missingPrograms("ssh-keygen");
beforeEach((context) => {
  if (missing !== null) skipBecause(context, missing);
});
beforeAll(() => {
  keys = mkdtempSync(join(tmpdir(), "fd-approvers-"));
  sample = signedRun();
  if (missing !== null) return;
  for (const name of ["ada", "bob"])
    execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", join(keys, name)]);
});
afterAll(() => {
  sample[Symbol.dispose]();
  rmSync(keys, { recursive: true, force: true });
});

interface Changes {
  /** Overrides for the approved plan, applied before signing. */
  readonly over?: Partial<ApprovedPlan>;
  /** Edits the approval in the journal after signing. */
  readonly edit?: (used: UsedApproval) => UsedApproval;
  /** Edits the plan in the journal after signing. */
  readonly plan?: Readonly<Record<string, unknown>>;
  /** Null for a run without an approval. */
  readonly operator?: "ada" | "bob" | null;
}

/**
 * The result of `verify` for the approval of such a production run. `signers` are the lines of the
 * verifier's allowed signers file.
 */
async function verifyRun(
  { over, edit = (used) => used, plan = {}, operator = "bob" }: Changes,
  signers?: readonly string[],
) {
  using run = sample.copy();
  const events = run.lines().map((line) => JSON.parse(line) as RunEvent);
  const approval =
    operator === null
      ? []
      : [{ type: "approval.used", data: edit(await makeApproval(events, over, operator)) }];
  const planned = events.findIndex(({ type }) => type === "plan.resolved");
  const { ts, atMs } = events[planned] ?? { ts: "", atMs: 0 };
  const all = events.toSpliced(
    planned + 1,
    0,
    ...approval.map((body) => ({ ts, atMs, ...body }) as RunEvent),
  );
  run.writeLines(
    chainEvents(
      all.map((event) =>
        event.type === "plan.resolved"
          ? { ...event, data: { ...event.data, plan: { ...event.data.plan, ...plan } } }
          : event,
      ),
    ),
  );
  writeReports(run.dir);
  if (signers !== undefined)
    writeFileSync(join(run.root, "signers"), signers.map((line) => `${line}\n`).join(""));
  const given = signers === undefined ? [] : ["--allowed-signers", "signers"];
  const { out } = await invokeCli(run.root, "report", "verify", "--json", ...given, run.dir);
  const { checks, notChecked } = JSON.parse(out) as Verified;
  return {
    checks: checks.flatMap(({ name, ok, detail }) =>
      ["approval", "approver", "operator"].includes(name)
        ? [`${ok ? "ok" : "FAIL"} ${name}: ${detail}`]
        : [],
    ),
    notChecked: notChecked.filter((what) => what.includes("approv")),
  };
}

async function makeApproval(
  events: readonly RunEvent[],
  over: Partial<ApprovedPlan> | undefined,
  operator: string,
): Promise<UsedApproval> {
  const started = events.find((event) => event.type === "run.started");
  const resolved = events.find((event) => event.type === "plan.resolved");
  if (started === undefined || resolved === undefined) throw new Error("the sample has no plan");
  const approved: ApprovedPlan = {
    plan: planDigest(resolved.data.plan),
    playbook: started.data.playbook.name,
    cluster: started.data.target.fingerprint,
    notBefore: started.ts,
    notAfter: new Date(Date.parse(started.ts) + 3_600_000).toISOString(),
    nonce: "0".repeat(32),
    ...over,
  };
  const signer = async (name: string, role: "approver" | "operator") => {
    const key = { named: name, option: "--key", cwd: keys, env: {} };
    return {
      name: `${name}@example.com`,
      key: fingerprint(name),
      signature: await signPlan(approved, role, key, () => undefined, signal),
    };
  };
  return {
    approved,
    approver: await signer("ada", "approver"),
    operator: await signer(operator, "operator"),
  };
}

function fingerprint(name: string): string {
  return (
    execFileSync("ssh-keygen", ["-l", "-f", join(keys, `${name}.pub`)], { encoding: "utf8" }).split(
      " ",
    )[1] ?? ""
  );
}

/** A line of an allowed signers file. */
function entry(name: string, options = ""): string {
  return `${name}@example.com ${options} ${readFileSync(join(keys, `${name}.pub`), "utf8").trim()}`;
}

/** The hash-chained lines of a production run's journal. */
function chainEvents(events: readonly RunEvent[]): readonly string[] {
  let prev = "0".repeat(64);
  return events.map((event, seq) => {
    const data =
      event.type === "run.started"
        ? { ...event.data, target: { ...event.data.target, environment: "production" } }
        : event.type === "run.sealed"
          ? { events: seq }
          : event.data;
    const line = JSON.stringify({ ...event, seq, prev, data });
    prev = sha256(line);
    return line;
  });
}

test("verify names the approver, the operator and their keys, checked against the verifier's list as of the run's time", async () => {
  const [ada, bob] = [fingerprint("ada"), fingerprint("bob")];
  const plan =
    "ok approval: ada@example.com approved this plan for this cluster, and bob@example.com ran it";
  expect(await verifyRun({})).toEqual({
    checks: [plan, `ok approver: signed with key ${ada}`, `ok operator: signed with key ${bob}`],
    notChecked: [expect.stringContaining("pass --allowed-signers")],
  });
  // The key has expired since, but was valid on the day of the run.
  expect(await verifyRun({}, [entry("ada", 'valid-before="20261122"'), entry("bob")])).toEqual({
    checks: [
      plan,
      `ok approver: ada@example.com signed with key ${ada}, which is allowed by signers`,
      `ok operator: bob@example.com signed with key ${bob}, which is allowed by signers`,
    ],
    notChecked: [],
  });
  expect(
    (
      await verifyRun({}, [
        entry("ada", 'valid-before="20261120"'),
        entry("bob", 'namespaces="firedrill"'),
      ])
    ).checks,
  ).toEqual([
    plan,
    `FAIL approver: when the run began, the allowed signers file signers did not allow ada@example.com to make this kind of signature with key ${ada}`,
    `FAIL operator: when the run began, the allowed signers file signers did not allow bob@example.com to make this kind of signature with key ${bob}`,
  ]);
});

test.each<readonly [string, Changes, string]>([
  [
    "another plan",
    { over: { plan: "0".repeat(64) } },
    "FAIL approval: the plan that ran is not the approved plan",
  ],
  [
    "a plan that was edited later",
    { plan: { seed: 99 } },
    "FAIL approval: the plan that ran is not the approved plan",
  ],
  [
    "another cluster",
    { over: { cluster: "0".repeat(64) } },
    "FAIL approval: the approval is for another cluster",
  ],
  [
    "another day",
    { over: { notAfter: "2026-11-20T00:00:00.000Z" } },
    "FAIL approval: the approval was valid from",
  ],
  [
    "the operator's own",
    { operator: "ada" },
    "FAIL approval: ada@example.com both approved and ran this drill",
  ],
  [
    "text that was changed after it was signed",
    { edit: (used) => ({ ...used, approved: { ...used.approved, nonce: "1".repeat(32) } }) },
    "FAIL approver: the signature does not match the approval",
  ],
  [
    "somebody else's name for the key",
    { edit: (used) => ({ ...used, approver: { ...used.approver, key: "SHA256:other" } }) },
    "FAIL approver: the signature was made with key",
  ],
])("an approval with %s fails verification", async (_what, changes, message) => {
  expect((await verifyRun(changes)).checks).toContainEqual(expect.stringContaining(message));
});

test("a plan with a redacted secret still matches its approval", async () => {
  expect(await verifyRun({ plan: { parameters: { login: "password=[redacted]" } } })).toMatchObject(
    {
      checks: [expect.stringContaining("ok approval"), expect.anything(), expect.anything()],
      notChecked: [
        expect.stringContaining("secrets were redacted from the journal's copy"),
        expect.anything(),
      ],
    },
  );
});

test("a run without an approval verifies, unless signers are given and it injected a fault in production", async () => {
  expect(await verifyRun({ operator: null })).toEqual({ checks: [], notChecked: [] });
  expect((await verifyRun({ operator: null }, [])).checks).toEqual([
    "FAIL approval: this run was not approved, although it injected a fault in production",
  ]);
});
