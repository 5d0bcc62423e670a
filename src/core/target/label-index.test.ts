import { expect, test } from "vitest";
import type { LabelSelector } from "../kube/objects.ts";
import { indexByLabels } from "./label-index.ts";

const PODS = [
  { name: "web", labels: { app: "web", tier: "front" } },
  { name: "cart", labels: { app: "cart", tier: "back" } },
  { name: "db", labels: { app: "db", tier: "back" } },
  { name: "bare", labels: {} },
];

test.each<[LabelSelector | undefined, string[]]>([
  [undefined, []],
  [{}, ["web", "cart", "db", "bare"]],
  [{ matchLabels: { tier: "back" } }, ["cart", "db"]],
  [{ matchLabels: { tier: "back", app: "web" } }, []],
  [{ matchLabels: { app: "other" } }, []],
  [
    { matchExpressions: [{ key: "app", operator: "In", values: ["web", "db", "db"] }] },
    ["web", "db"],
  ],
  [{ matchExpressions: [{ key: "tier", operator: "NotIn", values: ["back"] }] }, ["web", "bare"]],
  [{ matchExpressions: [{ key: "app", operator: "DoesNotExist" }] }, ["bare"]],
])("%j selects %j", (selector, names) => {
  expect(indexByLabels(PODS)(selector).map(({ name }) => name)).toEqual(names);
});

test("later lookups read only the pods with the rarest label", () => {
  let reads = 0;
  const select = indexByLabels(
    Array.from({ length: 100 }, (_, index) => ({
      get labels() {
        reads += 1;
        return { team: "shop", app: `app-${index}` };
      },
    })),
  );
  select({ matchLabels: { team: "shop", app: "app-1" } });
  reads = 0;
  expect(select({ matchLabels: { team: "shop", app: "app-2" } })).toHaveLength(1);
  expect(reads).toBe(1);
});
