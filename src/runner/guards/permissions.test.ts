// A run that would hit a permission error midway is refused before anything is broken.

import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { playbookWith } from "../../../test/support/guarded.ts";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { withoutDefaults } from "../../../test/support/without-defaults.ts";
import { assertions } from "../../assertions/index.ts";
import { refusedAccesses } from "../../clients/kube/access-review.ts";
import { formatAccess, mergeAccesses } from "../../core/kube/permission.ts";
import type { Playbook } from "../../core/playbook.ts";
import { drills } from "../../drills/index.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { probes } from "../../probes/index.ts";
import { say } from "../../text/say.ts";
import { checkPermissions, requiredPermissions } from "./permissions.ts";

const registry = { drills, assertions, probes };
const { signal } = new AbortController();

function playbook(spec: string) {
  const text = `apiVersion: firedrill.dev/v2\nkind: Playbook\nmetadata: { name: p, title: P }\nspec:\n${spec}`;
  const parsed = parsePlaybook(withoutDefaults(text), "p.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  return parsed.playbook;
}
const DRAIN = "  method: [{ name: d, drill: node-drain, with: { node: w-1 }, hold: 1s }]\n";
const listPermissions = (spec: string, etcd = false): readonly string[] =>
  mergeAccesses(requiredPermissions(playbook(spec), registry, etcd)).map(({ access }) =>
    formatAccess(access),
  );

test("all missing permissions are listed at once, including the undo's", async () => {
  const kube = fakeKube();
  const permissions = {
    own: [
      { verbs: ["list"], on: "nodepools.karpenter.sh", purpose: say`see who would step in` },
    ] as const,
    refused: (asked: Parameters<typeof refusedAccesses>[1], within: AbortSignal) =>
      refusedAccesses(kube, asked, within),
  };
  const target = { ...memoryTarget({ lacks: ["etcd"] }), permissions };
  const check = () => checkPermissions(playbook(DRAIN), registry, target, signal);
  expect(await check()).toMatchObject([{ guard: "permissions", ok: true }]);
  for (const each of [
    'patch nodes "w-1"',
    "create pods/eviction in every namespace",
    "list nodepools.karpenter.sh in every namespace",
  ])
    kube.forbidden.add(each);
  const [finding] = await check();
  expect(finding?.ok).toBe(false);
  expect(finding?.detail).toContain('may not patch nodes "w-1" (to cordon and uncordon a node)');
  expect(finding?.detail).toContain(
    "create pods/eviction in every namespace (to evict a node's pods)",
  );
  expect(finding?.detail).toContain("list nodepools.karpenter.sh");
});

test("permissions are not checked on a target that Firedrill administers", async () => {
  expect(await checkPermissions(playbook(DRAIN), registry, memoryTarget(), signal)).toEqual([]);
});

test("canaries need permission to create a namespace, unless the playbook names one", () => {
  const probe = "  probes: { writes: { type: api-write } }\n";
  const own = listPermissions(`${probe}${DRAIN}`);
  expect(own).toEqual(
    expect.arrayContaining([
      "create namespaces",
      "delete namespaces",
      "create configmaps in every namespace",
    ]),
  );
  const named = listPermissions(`${probe}  canaries: { namespace: drills }\n${DRAIN}`);
  expect(named).toEqual(
    expect.arrayContaining(["create configmaps in namespace drills", 'get namespaces "drills"']),
  );
  expect(
    named.filter((each) => /configmaps in every|(create|delete) namespaces/.test(each)),
  ).toEqual([]);
  expect(
    listPermissions(DRAIN).filter((each) => /configmaps|(create|delete) namespaces/.test(each)),
  ).toEqual([]);
  expect(listPermissions(DRAIN, true)).toContain("create configmaps in every namespace");
});

test("each part of a playbook asks for its own permissions", () => {
  const parts = playbookWith({
    steadyState: [{ "nodes-ready": {} }],
    probes: { writes: { type: "api-write" }, etcd: { type: "etcd-write" } },
    method: [
      { name: "Drain", drill: "node-drain" },
      { name: "Check", check: [{ "api-ready": {} }] },
    ],
    after: { expect: [{ "lease-held": {} }] },
  });
  const asked = requiredPermissions(parts, registry, false);
  const checks = ["nodes-ready", "api-ready", "lease-held"].map((id) => `assertion "${id}"`);
  expect([...new Set(asked.map(({ by }) => by))]).toEqual([
    'drill "node-drain"',
    ...checks,
    'probe "api-write"',
    "every run",
  ]);
  expect(asked).toContainEqual(
    expect.objectContaining({ by: 'assertion "lease-held"', on: "leases" }),
  );
});

const SERVICE = "  probes: { shop: { type: service, namespace: shop } }\n";
const KILL = "  method: [{ drill: pod-kill, with: { namespace: web, selector: app=web } }]\n";
const CANARIES = "  canaries: { namespace: drills }\n";

test.each([
  [DRAIN, "watch nodes"],
  [DRAIN, "get namespaces"],
  [CANARIES + DRAIN, "list configmaps in namespace drills"],
  [SERVICE + DRAIN, "create pods in namespace firedrill-probes"],
  [SERVICE + CANARIES + DRAIN, "create pods in namespace drills"],
  [
    `  steadyState: [pod-command: { namespace: firedrill-copy-a, selector: a=b, argv: [ls] }]\n${DRAIN}`,
    "create pods/exec in every namespace",
  ],
])("%j needs to %s", (spec, access) => {
  expect(listPermissions(spec)).toContain(access);
});

test.each([
  ["list events in every namespace", DRAIN],
  ["list services in every namespace", DRAIN],
  ["get jobs in every namespace", `${DRAIN}  after: { expect: [drain-complete: { from: d }] }\n`],
  [
    "list pods in namespace shop",
    `${KILL}  steadyState: [workloads-available: { namespace: shop }]\n`,
  ],
  ["create pods in namespace firedrill-probes", SERVICE + DRAIN],
])(
  "a role that may not %s refuses the run, and says to apply the roles again",
  async (access, spec) => {
    const refused = async (asked: Parameters<typeof refusedAccesses>[1]) =>
      asked.filter((each) => formatAccess(each) === access);
    const target = { ...memoryTarget({ lacks: ["etcd"] }), permissions: { own: [], refused } };
    const [finding] = await checkPermissions(playbook(spec), registry, target, signal);
    expect(finding?.ok).toBe(false);
    expect(finding?.detail).toMatch(
      new RegExp(`may not ${access}.*firedrill rbac.*apply them again`),
    );
  },
);

test("every run may check redundancy, and one that reaches etcd may compare the caches", async () => {
  const asked = requiredPermissions(playbook(DRAIN), registry, false);
  const redundancy = probes.find(({ id }) => id === "kube-redundancy")?.permissions?.({}) ?? [];
  expect(redundancy).not.toEqual([]);
  expect(asked).toEqual(
    expect.arrayContaining(redundancy.map((each) => expect.objectContaining(each))),
  );

  const permissions = { own: [], refused: async <T>(all: T) => all };
  const [apiOnly, withEtcd] = [memoryTarget({ lacks: ["etcd"] }), memoryTarget()].map(
    async (target) => {
      const given = [playbook(DRAIN), registry, { ...target, permissions }, signal] as const;
      const [finding] = await checkPermissions(...given);
      return finding?.detail;
    },
  );
  expect(await apiOnly).toContain("rbac PLAYBOOK");
  expect(await apiOnly).not.toContain("cache");
  expect(await withEtcd).toMatch(/watch caches.*rbac --ssh PLAYBOOK/);
});

test("roles cover the probes that Firedrill may supply, except one that writes", () => {
  const offered = ["api-read", "api-write"].map((type) => ({ type, params: {} }));
  const offering = {
    ...playbook(DRAIN),
    offered: { probes: offered, steadyState: [] },
  } as unknown as Playbook;
  const askers = requiredPermissions(offering, registry, false).map(({ by }) => by);
  expect([...new Set(askers)].filter((by) => by.startsWith("probe"))).toEqual(['probe "api-read"']);
});
