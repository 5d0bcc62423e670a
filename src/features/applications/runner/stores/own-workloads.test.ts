import { expect, test } from "vitest";
import type { Deployed } from "../../../../core/application/deploy.ts";
import type { AppWorkload } from "../../../../core/application/workloads.ts";
import type { FoundStore } from "../../core/found-store.ts";
import { vetOwnership } from "./own-workloads.ts";

const DEPLOYED = {
  sources: [{}, { podOwners: ["shop/db", "shop/cluster"] }],
} as unknown as Deployed;
const ownedBy = (name: string, namespace: string, ...owners: string[]) => ({
  name: `${namespace}/${name}`,
  controller: {
    object: { metadata: { namespace, ownerReferences: owners.map((owner) => ({ name: owner })) } },
  },
});
const PRESENT = [
  { name: "shop/db" },
  { name: "shop/stranger" },
  ownedBy("operated", "shop", "other", "cluster"),
  ownedBy("operated", "blog", "cluster"),
] as unknown as AppWorkload[];

const store = (...workloads: string[]) => ({ workloads, access: {} }) as unknown as FoundStore;

test.each([
  ["a deployed workload", ["shop/db"], false, true],
  ["one that a deployed resource owns", ["shop/operated"], false, true],
  ["not one whose owner only has the same name", ["blog/operated"], false, false],
  ["not a store that is partly a stranger", ["shop/db", "shop/stranger"], false, false],
  ["one that appears during an upgrade", ["shop/later"], true, true],
  ["not one that appears at another time", ["shop/later"], false, false],
  ["not a stranger that was there before the upgrade", ["shop/stranger"], true, false],
])("rows are written to %s", (_name, workloads, changesRelease, isWritten) => {
  expect(vetOwnership(new Set(), DEPLOYED, PRESENT, changesRelease)(store(...workloads))).toEqual(
    isWritten
      ? store(...workloads)
      : { workloads, unchecked: expect.anything(), advice: expect.anything(), isExempt: true },
  );
});

test("what an upgrade added stays our own in later runs", () => {
  const own = new Set<string>();
  vetOwnership(own, DEPLOYED, PRESENT, true)(store("shop/later"));
  expect(vetOwnership(own, DEPLOYED, PRESENT, false)(store("shop/later"))).toHaveProperty("access");
});

test("a store without access keeps its own reason", () => {
  const unchecked = {
    workloads: ["shop/stranger"],
    unchecked: "no login",
  } as unknown as FoundStore;
  expect(vetOwnership(new Set(), DEPLOYED, PRESENT, false)(unchecked)).toEqual({
    ...unchecked,
    isExempt: true,
  });
});
