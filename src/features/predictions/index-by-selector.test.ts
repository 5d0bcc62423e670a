import { expect, test } from "vitest";
import type { LabelSelector } from "../../core/kube/objects.ts";
import { indexBySelector } from "./index-by-selector.ts";

test("a pod is only tested against selectors that name one of its labels or no label", () => {
  const budget = (name: string, selector: LabelSelector, namespace = "shop") => ({
    metadata: { namespace, name },
    selector,
  });
  const others = Array.from({ length: 100 }, (_, index) =>
    budget(`other-${index}`, { matchLabels: { app: `other-${index}` } }),
  );
  const budgets = [
    budget("whole", {}),
    budget("cart", { matchLabels: { tier: "web", app: "cart" } }),
    budget("any-app", { matchExpressions: [{ key: "app", operator: "Exists" }] }),
    budget("elsewhere", {}, "blog"),
    budget("till", { matchLabels: { tier: "web", app: "till" } }),
    ...others,
  ];
  let asked = 0;
  const covering = indexBySelector(budgets, ({ selector }) => {
    asked += 1;
    return selector;
  });
  asked = 0;
  const names = covering({ namespace: "shop", labels: { app: "cart", tier: "web" } }).map(
    ({ metadata }) => metadata.name,
  );
  expect([names, asked]).toEqual([["any-app", "cart", "whole"], 4]);
});
