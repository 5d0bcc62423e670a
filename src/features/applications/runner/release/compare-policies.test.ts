import { expect, test } from "vitest";
import { comparePolicies } from "./compare-policies.ts";
import type { Snapshot } from "./read-snapshot.ts";

function workload(namespace: string, app: string) {
  return [`${namespace}/${app}`, { pods: [{ metadata: { namespace, labels: { app } } }] }] as const;
}

/** A cluster whose policy "shop/deny" has this spec. Another namespace has a `web` too. */
function snapshot(spec?: object) {
  return {
    workloads: new Map([workload("shop", "web"), workload("shop", "db"), workload("bank", "web")]),
    policies: spec === undefined ? [] : [{ metadata: { namespace: "shop", name: "deny" }, spec }],
  } as unknown as Snapshot;
}

const ONLY_WEB = { podSelector: { matchLabels: { app: "web" } }, policyTypes: ["Ingress"] };

test("a new policy without a selector restricts its whole namespace, and no other", () => {
  expect(comparePolicies(snapshot(), snapshot({ podSelector: {} }))).toEqual([
    { policy: "shop/deny", workloads: ["shop/web", "shop/db"] },
  ]);
});

test("a changed policy restricts the workloads that it selects", () => {
  const changed = snapshot({ ...ONLY_WEB, policyTypes: ["Ingress", "Egress"] });
  expect(comparePolicies(snapshot(ONLY_WEB), changed)).toEqual([
    { policy: "shop/deny", workloads: ["shop/web"] },
  ]);
});

test("a policy that is unchanged or removed is not listed", () => {
  const reordered = { policyTypes: ONLY_WEB.policyTypes, podSelector: ONLY_WEB.podSelector };
  expect(comparePolicies(snapshot(ONLY_WEB), snapshot(reordered))).toEqual([]);
  expect(comparePolicies(snapshot(ONLY_WEB), snapshot())).toEqual([]);
});
