import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { loadRegistry } from "../../app/registry.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { makePlan } from "./plan.ts";

async function planFault(timeout: string, fields = "") {
  const text = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: smoke, title: Smoke }
spec:
  method:
    - { name: Stop, drill: etcd-member-stop${fields} }
    - { name: Smoke, check: [{ command: { argv: [smoke], timeout: ${timeout} } }] }
`;
  const registry = await loadRegistry();
  const parsed = parsePlaybook(text, "smoke.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const { steps } = await makePlan(
    parsed.playbook,
    registry,
    memoryTarget(),
    1,
    new AbortController().signal,
  );
  return {
    deadlineMs: steps[0]?.deadlineMs,
    warns: String(steps[0]?.notes).includes("longer deadline"),
  };
}

test("a written deadline stays, and the plan warns of a check that may outlast it", async () => {
  expect(await planFault("30s", ", deadline: 140s")).toEqual({ deadlineMs: 140_000, warns: false });
  expect(await planFault("10m", ", deadline: 140s")).toEqual({ deadlineMs: 140_000, warns: true });
});

test("the default deadline covers two polls of a slow check", async () => {
  expect((await planFault("10m")).deadlineMs).toBeGreaterThan(1_200_000);
});
