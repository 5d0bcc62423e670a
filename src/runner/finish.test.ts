import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { reports } from "../../test/support/message-values.ts";
import { smallRegistry } from "../../test/support/small-registry.ts";
import { SENTINEL_OK } from "../../test/support/synthetic-run.ts";
import { withoutDefaults } from "../../test/support/without-defaults.ts";
import { createJournal, readJournal } from "../journal/journal.ts";
import { parsePlaybook } from "../playbook/parse.ts";
import { monoMs } from "../util/clock.ts";
import { checkAfter, lastDataCheck, ownLeftovers } from "./finish.ts";
import type { StepContext } from "./steps/context.ts";

let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-finish-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

/** The steady-state observations recorded after a run. */
async function normalAfter(expected: string, leftBroken: boolean, registry = smallRegistry) {
  const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: after, title: After }
spec:
  method: [{ name: Crash, drill: crash }]
  after: { expect: [${expected}] }
`);
  const parsed = parsePlaybook(text, "after.yaml", smallRegistry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const journal = createJournal(
    join(dir, `${expected}-${leftBroken}.jsonl`),
    monoMs(),
    () => undefined,
  );
  const context: Pick<StepContext, "checkContext"> = {
    checkContext: () => ({}) as ReturnType<StepContext["checkContext"]>,
  };
  await checkAfter({ playbook: parsed.playbook, registry }, context, journal, leftBroken);
  const { events } = readJournal(journal.file);
  journal.close();
  return events.flatMap((event) =>
    event.type === "observed" ? [[event.data.what, event.data.ok, event.data.detail]] : [],
  );
}

test("a cluster left broken is not reported as normal when the playbook expects nothing", async () => {
  expect(await normalAfter("", true)).toEqual([
    ["normalRestored", false, reports("some faults", "not be undone")],
  ]);
  expect(await normalAfter("", false)).toMatchObject([
    ["normalRestored", true, expect.stringContaining("checks pass")],
  ]);
});

test("checks that pass don't make a cluster normal while a fault is still in place", async () => {
  expect(await normalAfter("etcd-healthy", true)).toEqual([
    ["normalRestored", false, reports("some faults", "not be undone")],
  ]);
  expect(await normalAfter("etcd-healthy", false)).toMatchObject([
    ["normalRestored", true, expect.stringContaining("checks pass")],
  ]);
});

test("a check that can't run says nothing about a normal state", async () => {
  const bind = () => async () => ({ ok: false, unclear: true, observed: "no answer" }) as const;
  const assertions = smallRegistry.assertions.map((each) => ({ ...each, bind }));
  expect(await normalAfter("etcd-healthy", false, { ...smallRegistry, assertions })).toEqual([]);
});

test("etcd keys are cleaned up only if the target has etcd access", () => {
  const cleanupOps = (target: ReturnType<typeof memoryTarget>) =>
    ownLeftovers(target, "r", null).map(({ op }) => op);
  expect(cleanupOps(memoryTarget({ kubernetes: "own" }))).toEqual([
    "etcd.deletePrefix",
    "kube.deleteNamespace",
  ]);
  expect(cleanupOps(memoryTarget({ kubernetes: "own", lacks: ["etcd"] }))).toEqual([
    "kube.deleteNamespace",
  ]);
});

test("a last data check that can't be made leaves the loss unknown, whatever an earlier one found", async () => {
  const journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  journal.append({ type: "data.checked", data: SENTINEL_OK });
  const target = { ...memoryTarget(), readState: () => Promise.reject(new Error("no route")) };
  const sentinel = { prefix: "/firedrill/r/", everyMs: 50 };
  await lastDataCheck(
    { target, journal },
    {
      sentinel,
      writes: () => [],
      earlier: () => null,
      waitUntilNothingCanLand: async () => undefined,
    },
  );
  journal.close();
  const last = readJournal(journal.file).events.findLast(({ type }) => type === "data.checked");
  expect(last?.data).toMatchObject({ complete: false, problem: "no route" });
});
