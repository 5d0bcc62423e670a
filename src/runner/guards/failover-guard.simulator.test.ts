import { expect, test } from "vitest";
import { loadShipped } from "../../../test/simulator/playbooks.ts";
import { simulate } from "../../../test/simulator/simulate.ts";
import { loadRegistry } from "../../app/registry.ts";
import { checkFailover } from "./failover-guard.ts";

test("a failover on staging touches nothing until the loss is allowed", async () => {
  const staging = { environment: "staging", isApproved: true } as const;
  using refused = await simulate("databases/patroni", staging);
  expect([refused.outcome, refused.reasons.join()]).toEqual([
    "refused",
    expect.stringContaining("--set allowDataLoss=true"),
  ]);
  expect(refused.events.filter(({ type }) => type === "step.injected")).toEqual([]);
  using allowed = await simulate("databases/patroni", {
    ...staging,
    set: { allowDataLoss: "true" },
  });
  expect(allowed.outcome).toBe("passed");
});

test.each([
  ["databases/cloudnative-pg", [false]],
  ["databases/percona", [false]],
  ["sites/cnpg-failover", [false]],
  ["sites/postgres-failover", [false]],
  ["sites/cnpg-switchover", []],
  ["sites/postgres-switchover", []],
  ["nodes/volume-node-loss", []],
])("on production, %s has the findings %j, and none on a disposable target", async (name, oks) => {
  const [playbook, registry] = [await loadShipped(name), await loadRegistry()];
  const check = (environment: "production" | "disposable"): readonly boolean[] =>
    checkFailover(playbook, registry, { environment }).map(({ ok }) => ok);
  expect([check("production"), check("disposable")]).toEqual([oks, []]);
});

const LEDGER = "probes: { rows: { type: command-ledger, write: [put], list: [get] } }";

test.each([
  ["{ drill: primary-lost, with: { namespace: shop, selector: app=db } }", "", true],
  ["{ drill: command, with: { argv: [stop] } }", LEDGER, true],
  ["{ drill: pod-kill, with: { namespace: shop, selector: app=db } }", LEDGER, true],
  ["{ drill: command, with: { argv: [stop] } }", "", false],
  ["{ drill: change, with: { command: migrate } }", LEDGER, false],
  ["{ drill: etcd-snapshot }", LEDGER, false],
])("whether the step %s with %j needs allowDataLoss: %s", async (step, probes, isNeeded) => {
  const text = `apiVersion: firedrill.dev/v2\nkind: Playbook\nmetadata: { name: own }\nspec:\n  method: [${step}]\n  ${probes}\n`;
  const playbook = await loadShipped("custom/command", {}, text);
  const findings = checkFailover(playbook, await loadRegistry(), { environment: "staging" });
  expect(findings.some(({ ok }) => !ok)).toBe(isNeeded);
});
