import { expect, test } from "vitest";
import type { WebhookConfiguration } from "../../../src/core/kube/webhooks.ts";
import type { Op } from "../../../src/core/operations/index.ts";
import type { Residue } from "../../../src/core/target/target.ts";
import { namespacesResidue } from "../../../src/operations/etcd/residue.ts";
import { performKubeOp } from "../../../src/operations/kube/ops.ts";
import { findKubeResidue } from "../../../src/operations/kube/residue/residue.ts";
import { problemMessage, undoProblems } from "../../../src/runner/undo/verify-undone.ts";
import { messageText } from "../../../src/text/say.ts";
import { fakeKube } from "../../support/fake-kube.ts";
import { memoryTarget } from "../../support/memory-target.ts";

const { signal } = new AbortController();
const tag = "fd-a-1";
const resource = "validatingwebhookconfigurations";
const label = { op: "kube.labelNode", node: "n", key: "zone", tag } as const;

async function problems(op: Op, residue: readonly Residue[]): Promise<readonly string[]> {
  return undoProblems([op], await memoryTarget().readState(signal), residue).map((problem) =>
    messageText(problemMessage(problem)),
  );
}

test.each([
  ["node n still lacks label zone", { ...label, value: null }, { ...label, value: "a" }],
  [
    "the webhooks in configuration policy are still set to fail open",
    { op: "kube.openWebhooks", resource, name: "policy", webhooks: ["w"] as string[], tag },
    { op: "kube.closeOpened", tag },
  ],
] as const)("a problem is reported until its undo has worked: %s", async (problem, fault, undo) => {
  const kube = fakeKube();
  kube.put("nodes", { metadata: { name: "n", labels: { zone: "a" } } });
  const policy: WebhookConfiguration = {
    metadata: { name: "policy" },
    webhooks: [{ name: "w", failurePolicy: "Fail" }],
  };
  kube.put(resource, policy);
  await performKubeOp(fault, { kube }, signal);
  const left = await findKubeResidue(kube, [], signal);
  expect(await problems(undo, left)).toEqual([problem]);
  expect(await problems({ ...undo, tag: "fd-a-2" }, left)).toEqual([]);
  await performKubeOp(undo, { kube }, signal);
  expect(await problems(undo, await findKubeResidue(kube, [], signal))).toEqual([]);
});

test("a namespace is not restored while its objects remain in their file", async () => {
  const undo: Op = {
    op: "etcd.bringNamespaceBack",
    namespace: "shop",
    file: "/s/fd-a-1.shop.objects",
  };
  expect(await problems(undo, namespacesResidue("/s", ["fd-a-1.shop.objects"], []))).toEqual([
    "namespace shop is not fully restored",
  ]);
  expect(await problems(undo, namespacesResidue("/s", ["fd-a-2.shop.objects"], []))).toEqual([]);
});
