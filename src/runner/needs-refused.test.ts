// A run whose undo would lack tools or space is refused before anything is broken.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { mentions, reports } from "../../test/support/message-values.ts";
import { smallRegistry } from "../../test/support/small-registry.ts";
import { withoutDefaults } from "../../test/support/without-defaults.ts";
import type { Plan } from "../core/plan.ts";
import { recordedText } from "../core/records/recorded.ts";
import { THIS_MACHINE } from "../core/target/need.ts";
import { parsePlaybook } from "../playbook/parse.ts";
import { renderPlan } from "../report/plan-text.ts";
import { CHINESE } from "../text/languages.ts";
import { messageText } from "../text/say.ts";
import { checkNeeds } from "./guards/guards.ts";
import { planDigest } from "./plan/digest.ts";
import { makePlan } from "./plan/plan.ts";
import { runPlaybook } from "./run-playbook.ts";

const BOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: lacking, title: Lacking }
spec:
  guards: { allowQuorumLoss: true }
  method: [{ name: Crash, drill: crash }]
`);
const tool = {
  what: "etcd's restore tool",
  purpose: "restore a snapshot",
  ok: false,
  found: "none",
  cure: "install it",
};
const needs = [
  { on: "cp-1", ...tool },
  { on: "cp-2", ...tool },
  {
    on: "cp-1",
    what: "2 GiB in /var/lib/etcd",
    purpose: "restore a snapshot",
    ok: true,
    found: "9 GiB free",
  },
];
const signal = new AbortController().signal;

function playbook() {
  const parsed = parsePlaybook(BOOK, "lacking.yaml", smallRegistry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  return parsed.playbook;
}

test("a run is refused with everything that is missing, and touches nothing", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fd-needs-"));
  const target = memoryTarget({ needs });
  try {
    const options = {
      home: dir,
      reportsDir: join(dir, "reports"),
      operator: "test",
      version: "test",
      seed: 1,
      approvedPlan: null,
    };
    const result = await runPlaybook(
      {
        playbook: playbook(),
        registry: smallRegistry,
        target,
        ...options,
        repeat: null,
        onEvent: () => undefined,
      },
      signal,
    );
    expect(result).toMatchObject({ outcome: "refused", exitCode: 5, leftBroken: false });
    for (const node of ["cp-1", "cp-2"])
      expect(result.reasons[0]).toEqual(
        mentions(node, "etcd's restore tool", "restore a snapshot", "none", "install it"),
      );
    expect(target.performed).toEqual([]);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});

test("missing needs are translated into Chinese", () => {
  const missing = checkNeeds({ needs } as unknown as Plan);
  expect(missing.detail).toBe(
    "cp-1 needs etcd's restore tool to restore a snapshot: none; install it. cp-2 needs etcd's restore tool to restore a snapshot: none; install it",
  );
  const [first] = messageText(recordedText(missing.detail, missing.message), CHINESE).split("。");
  expect(first).toBe("cp-1 需要 etcd 的恢复工具（用途：恢复快照）：无；install it");
  const here = {
    on: THIS_MACHINE,
    what: '"x"',
    purpose: "run a command defined in the playbook",
    ok: false,
    found: "not found",
  };
  const alone = checkNeeds({
    needs: [{ ...here, cure: "install the missing program, or add its folder to PATH" }],
  } as unknown as Plan);
  expect(alone.detail).toEqual(
    reports(
      "this machine",
      '"x"',
      "run a command defined in the playbook",
      "not found",
      "install the missing program, or add its folder to PATH",
    ),
  );
  expect(messageText(recordedText(alone.detail, alone.message), CHINESE)).toBe(
    '本机 需要 "x"（用途：执行演练手册中的命令）：没有找到；请安装，或将其加入 PATH',
  );
});

test("a plan shows what is needed and found; its digest does not change with it", async () => {
  const target = memoryTarget({ needs });
  const plan = await makePlan(playbook(), smallRegistry, target, 1, signal);
  const text = renderPlan(plan, planDigest(plan), [], await target.facts(signal));
  expect(text).toContain(
    "  MISSING cp-1, cp-2: etcd's restore tool (none)\n  ok      cp-1: 2 GiB in /var/lib/etcd (9 GiB free)\n",
  );
  expect(planDigest(plan)).toBe(planDigest({ ...plan, needs: [] }));
});
