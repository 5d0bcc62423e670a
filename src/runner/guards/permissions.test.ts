// A run that would hit a permission error midway is refused before anything is broken.
import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { assertions } from "../../assertions/index.ts";
import { refusedAccesses } from "../../clients/kube/access-review.ts";
import { formatAccess, mergeAccesses } from "../../core/kube/permission.ts";
import { drills } from "../../drills/index.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { probes } from "../../probes/index.ts";
import { say } from "../../text/say.ts";
import { checkPermissions, requiredPermissions } from "./permissions.ts";

const registry = { drills, assertions, probes };
const { signal } = new AbortController();

function playbook(spec: string) {
  const text = `apiVersion: firedrill.dev/v1\nkind: Playbook\nmetadata: { name: p, title: P }\nspec:\n${spec}`;
  const parsed = parsePlaybook(text, "p.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  return parsed.playbook;
}
const DRAIN = "  method: [{ name: d, drill: node-drain, with: { node: w-1 }, hold: 1s }]\n";
const listPermissions = (spec: string, etcd = false): readonly string[] =>
  mergeAccesses(requiredPermissions(playbook(spec), registry, etcd)).map(({ access }) => formatAccess(access));

test("all missing permissions are listed at once, including the undo's", async () => {
  const kube = fakeKube();
  const permissions = {
    own: [{ verbs: ["list"], on: "nodepools.karpenter.sh", purpose: say`see who would step in` }] as const,
    refused: (asked: Parameters<typeof refusedAccesses>[1], within: AbortSignal) => refusedAccesses(kube, asked, within),
  };
  const target = { ...memoryTarget({ lacks: ["etcd"] }), permissions };
  const check = () => checkPermissions(playbook(DRAIN), registry, target, signal);
  expect(await check()).toMatchObject([{ guard: "permissions", ok: true }]);
  for (const each of ['patch nodes "w-1"', "create pods/eviction in every namespace", "list nodepools.karpenter.sh in every namespace"])
    kube.forbidden.add(each);
  const [finding] = await check();
  expect(finding?.ok).toBe(false);
  expect(finding?.detail).toContain('may not patch nodes "w-1" (to cordon and uncordon a node)');
  expect(finding?.detail).toContain("create pods/eviction in every namespace (to evict a node's pods)");
  expect(finding?.detail).toContain("list nodepools.karpenter.sh");
});

test("permissions are not checked on a target that Firedrill administers", async () => {
  expect(await checkPermissions(playbook(DRAIN), registry, memoryTarget(), signal)).toEqual([]);
});

test("canaries need permission to create a namespace, unless the playbook names one", () => {
  const probe = "  probes: { writes: { type: api-write } }\n";
  const own = listPermissions(`${probe}${DRAIN}`);
  expect(own).toEqual(expect.arrayContaining(["create namespaces", "delete namespaces", "create configmaps in every namespace"]));
  const named = listPermissions(`${probe}  canaries: { namespace: drills }\n${DRAIN}`);
  expect(named).toEqual(expect.arrayContaining(["create configmaps in namespace drills", 'get namespaces "drills"']));
  expect(named.filter((each) => /configmaps in every|(create|delete) namespaces/.test(each))).toEqual([]);
  expect(listPermissions(DRAIN).filter((each) => /configmaps|(create|delete) namespaces/.test(each))).toEqual([]);
  expect(listPermissions(DRAIN, true)).toContain("create configmaps in every namespace");
});
