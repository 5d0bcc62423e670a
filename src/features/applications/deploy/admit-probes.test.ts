import { expect, test } from "vitest";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { listOpenedPolicies, whileAdmitting } from "./admit-probes.ts";

const { signal } = new AbortController();
const WEB = { matchLabels: { app: "web" } };
const policy = (spec: object, generation = 1) => ({
  metadata: { name: "own", namespace: "shop", uid: "12345678-9", generation },
  spec,
});

/** Returns the policies that exist after each of these versions of the team's was deployed. */
async function deploy(...versions: readonly KubeObject[][]) {
  let [own, twins] = [[] as KubeObject[], [] as (KubeObject & { spec?: object })[]];
  const kube = {
    watch: () => ({ [Symbol.dispose]: () => undefined }),
    list: async (_: string, query: object) => ({
      items: "labelSelector" in query ? twins : [...own, ...twins],
    }),
    create: async (_: string, object: KubeObject) => twins.push(object),
    remove: async (_: string, name: string) =>
      (twins = twins.filter(({ metadata }) => metadata.name !== name)),
  } as unknown as KubeClient;
  for (const version of versions) await whileAdmitting(kube, async () => (own = version), signal);
  return { specs: twins.map(({ spec }) => spec), opened: await listOpenedPolicies(kube, signal) };
}

test("a twin admits the probes to the same pods", async () => {
  const { specs, opened } = await deploy([policy({ podSelector: WEB, policyTypes: ["Ingress"] })]);
  const from = [
    { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "firedrill-probes" } } },
  ];
  expect(specs[0]).toEqual({ podSelector: WEB, policyTypes: ["Ingress"], ingress: [{ from }] });
  expect(opened).toContain("shop/own");
});

test("the twin of an egress policy doesn't isolate its pods from their clients", async () => {
  const { specs } = await deploy([policy({ podSelector: WEB, policyTypes: ["Egress"] })]);
  expect(specs[0]).toEqual({
    podSelector: WEB,
    policyTypes: ["Egress"],
    egress: [expect.anything()],
  });
});

test("twins follow a changed policy, and go with it", async () => {
  const [first, second] = [policy({ podSelector: {} }), policy({ podSelector: WEB }, 2)];
  expect((await deploy([first], [second])).specs).toEqual((await deploy([second])).specs);
  expect(await deploy([first], [])).toEqual({ specs: [], opened: [] });
});
