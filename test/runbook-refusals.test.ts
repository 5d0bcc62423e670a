// Plans that are refused because a runbook's blocks, or the net under it, could harm a cluster.
import { expect, test } from "vitest";
import type { Plan } from "../src/core/plan.ts";
import type { RunbookSpec } from "../src/core/playbook.ts";
import { planDigest } from "../src/runner/plan/plan.ts";
import { planRunbook } from "../src/runner/runbook/plan.ts";
import { CONTRACT_CASES } from "./support/contract-cases.ts";
import { contextFor, memoryTarget } from "./support/memory-target.ts";
import { fence, runbookFrom } from "./support/runbook-text.ts";

const never = new AbortController().signal;
const runbook = { file: "book.md", sha256: "", title: null, steps: [], leftOut: [] };

async function plan(drillName: string, by: RunbookSpec["by"], layout = {}) {
  const target = memoryTarget({ kubernetes: "kubeadm" });
  const found = CONTRACT_CASES.find(([, { drill }]) => drill.id === drillName)?.[1];
  if (found === undefined) throw new Error(`no case for ${drillName}`);
  const bound = found.drill.bind(found.params);
  const fault = { ...bound.plan(await bound.prepare(contextFor(target))), name: "Break" };
  const spec = { by, loaded: { runbook }, values: {}, steps: [], allow: [] } as unknown as RunbookSpec;
  return await planRunbook(spec, [fault], { ...target, environment: "staging" }, { ...(await target.readState(never)), ...layout }, never);
}

test("on staging, people may follow a runbook and Firedrill may not", async () => {
  expect((await plan("etcd-member-crash", "people")).runbook?.by).toBe("people");
  await expect(plan("etcd-member-crash", "firedrill")).rejects.toThrow("only on a disposable cluster");
});

test("a lost quorum is refused if its undo would start the old members unchecked", async () => {
  await expect(plan("etcd-quorum-loss", "people")).rejects.toThrow("old quorum");
});

test("a crash is refused where one service holds etcd and the API server", async () => {
  await plan("etcd-member-crash", "people");
  await expect(plan("etcd-member-crash", "people", { stopsTogether: [] })).rejects.toThrow("could overwrite");
});

async function planText(text: string, by: RunbookSpec["by"]) {
  const target = { ...memoryTarget({ kubernetes: "kubeadm" }), environment: "disposable" } as const;
  const settings = { file: "book.md", on: "runner", becomes: "b", values: {}, steps: [], allow: ["cp1"] };
  const spec = { ...settings, by, loaded: { runbook: runbookFrom(text) } } as unknown as RunbookSpec;
  return await planRunbook(spec, [], target, await target.readState(never), never);
}

test("people may follow a login, and Firedrill refuses it even for an allowed host", async () => {
  const text = `## 1. Enter${fence("ssh cp1")}## 2. Clear${fence("rm -r data")}`;
  await planText(text, "people");
  await expect(planText(text, "firedrill")).rejects.toThrow('book.md:3, "ssh" opens a shell');
});

test("strike-through in a title is shown, and leaves the digest as it was", async () => {
  const marked = await planText(`## 1. ~~Stop~~ Go${fence("ls")}`, "people");
  const plain = await planText(`## 1. Stop Go${fence("ls")}`, "people");
  const digest = (step: object): string => planDigest({ steps: [{ ...step, blastRadius: "" }] } as unknown as Plan);
  expect(marked.runbookTitles).toEqual(["~~Stop~~ Go"]);
  expect(digest(marked)).toBe(digest(plain));
});
