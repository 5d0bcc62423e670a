import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import type { Node } from "../../core/kube/objects.ts";
import { performKubeOp } from "./ops.ts";
import { findKubeResidue } from "./residue/residue.ts";

const { signal } = new AbortController();
const KEY = "node-role.kubernetes.io/control-plane";
const take = { op: "kube.labelNode", node: "n", key: KEY, value: null, tag: "fd-a-1" } as const;

function cluster(labels: Record<string, string>) {
  const kube = fakeKube();
  kube.put("nodes", { metadata: { name: "n", labels } });
  const labelsNow = () => kube.all<Node>("nodes")[0]?.metadata.labels;
  return { kube, labelsNow };
}

test("removing and restoring a label is idempotent, and a removed label is found without a journal", async () => {
  const { kube, labelsNow } = cluster({ [KEY]: "", other: "x" });
  await performKubeOp(take, { kube }, signal);
  await performKubeOp(take, { kube }, signal);
  expect(labelsNow()).not.toHaveProperty([KEY]);
  const [left] = await findKubeResidue(kube, [], signal);
  expect(left).toMatchObject({ kind: "node-label", fix: [{ ...take, value: "" }] });
  expect(await findKubeResidue(kube, ["fd-a-1"], signal)).toEqual([]);

  for (const op of left?.fix ?? []) await performKubeOp(op as typeof take, { kube }, signal);
  await performKubeOp({ ...take, value: "" }, { kube }, signal);
  expect(labelsNow()).toEqual({ [KEY]: "", other: "x" });
  expect(await findKubeResidue(kube, [], signal)).toEqual([]);
});

test("undo leaves alone a label that was set meanwhile, or that we never removed", async () => {
  const { kube, labelsNow } = cluster({ [KEY]: "old" });
  await performKubeOp({ ...take, value: "ours" }, { kube }, signal);
  expect(labelsNow()).toEqual({ [KEY]: "old" });
  await performKubeOp(take, { kube }, signal);
  await kube.patch("nodes", "n", { metadata: { labels: { [KEY]: "new" } } }, {}, signal);
  await performKubeOp({ ...take, value: "old" }, { kube }, signal);
  expect(labelsNow()).toEqual({ [KEY]: "new" });
});
