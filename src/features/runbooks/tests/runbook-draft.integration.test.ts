// A runbook's drafted playbook on clusters of several shapes, and what its plan shows.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type MemoryOptions, memoryTarget } from "../../../../test/support/memory-target.ts";
import { captureIo } from "../../../../test/support/run-cli.ts";
import { fence } from "../../../../test/support/runbook-text.ts";
import { parseAll } from "../../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../../app/registry.ts";
import { kubeadm } from "../../../nodes/layouts/kubeadm/index.ts";
import { renderApprovable } from "../../../report/plan-text.ts";
import { planDigest } from "../../../runner/plan/digest.ts";
import { maskPlan } from "../../../runner/plan/mask-plan.ts";
import { makePlan } from "../../../runner/plan/plan.ts";
import { previewRun } from "../../../runner/plan/preview.ts";
import type { Places } from "../../../targets/cluster/context.ts";
import { memberLookup } from "../../../targets/cluster/places.ts";
import { etcdWork } from "../../../targets/cluster/undo-timers/etcd-calls.ts";
import { fitSketch } from "../app/draft/fit.ts";
import { sketchPlaybook } from "../app/draft/sketch.ts";
import { draftText } from "../app/draft/text.ts";

const registry = await loadRegistry();
const { signal } = new AbortController();
const SINGLE = { kubernetes: "kubeadm", members: 1 } as const;
const quotaBytes = 2 * 1024 ** 3;

async function draft(body: string, options: MemoryOptions) {
  const cwd = mkdtempSync(join(tmpdir(), "fd-draft-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, "a.md"), `## 1. Repair${body}`);
  const { io } = captureIo(cwd);
  const target = memoryTarget(options);
  const { sketch } = await fitSketch(io, sketchPlaybook(cwd, "a.md", "."), target);
  const text = draftText(sketch);
  const [parsed] = await parseAll(
    io,
    { files: [{ file: sketch.path, text, sha256: "" }] },
    registry,
    {},
  );
  if (parsed === undefined || "problems" in parsed) throw new Error("invalid draft");
  return { text, playbook: parsed.playbook, registry, target, seed: 1, shell: io };
}

test.each<[string, MemoryOptions, string]>([
  ["etcdutl snapshot restore s.db", SINGLE, "recoverWithin: 5m"],
  ["kubeadm certs renew all", SINGLE, "allowApiOutage"],
  ["kubeadm certs renew all", { kubernetes: "kubeadm" }, "maxDuration: 2h\n\n"],
  ["etcdctl member add a", { kubernetes: "kubeadm", environment: "production" }, "production]"],
  ["etcdctl defrag", { quotaBytes: 16 * 1024 ** 2 }, "{ filler: history }"],
  ["etcdctl defrag", { quotaBytes, lacks: ["etcdProcess"] }, "maxFill: 2112MiB"],
  ["patronictl failover", SINGLE, "can't tell which fault"],
])("the draft for %s passes its plan on %j", async (command, options, expected) => {
  const request = await draft(fence(command), options);
  const { findings } = await previewRun(request, await request.target.facts(signal), signal);
  expect(findings.filter(({ ok }) => !ok)).toEqual([]);
  expect(request.text).toContain(expected);
  expect(request.target.performed).toEqual([]);
});

test("a runbook that needs a survivor is refused on one member", async () => {
  await expect(draft(fence("etcd --force-new-cluster"), SINGLE)).rejects.toThrow("at least 3");
});

test("a member that is known only by its endpoint is left to the guardian", () => {
  const cluster = { layout: kubeadm, members: [], machines: [] };
  const places = { ...cluster, memberOf: memberLookup(cluster) } as unknown as Places;
  expect(etcdWork({ op: "etcd.defrag", member: "m1" }, places)).toBeNull();
});

test("the approver sees and signs what people type", async () => {
  const body = [
    fence("etcdctl  defrag cmd1", ""),
    fence("ls cmd2"),
    "Then `our-tool cmd3`, ~~`rm struck`~~.\n\n    fixit cmd4 --password=hunter2secret\n",
    fence("DROP TABLE cmd5;", "sql"),
    `Output:${fence("printed", "")}sudo reboot cmd6\n`,
    `## Rollback${fence("rm cmd7")}`,
  ];
  const request = await draft(body.join(""), { quotaBytes });
  const plan = maskPlan(
    await makePlan(request.playbook, request.registry, request.target, 1, signal),
  );
  const shown = renderApprovable(plan, "", null).match(/cmd\d|struck|printed|hunter2/g);
  expect(shown?.join(" ")).toBe("cmd1 cmd2 cmd3 cmd4 cmd5 cmd6 cmd7");
  const steps = plan.steps.map(({ runbookListings: _listings, ...step }) => step);
  expect(planDigest({ ...plan, steps })).not.toBe(planDigest(plan));
});
