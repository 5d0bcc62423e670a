import { expect, test } from "vitest";
import { fakeKube } from "../../../../test/support/fake-kube.ts";
import { mentions, reports } from "../../../../test/support/message-values.ts";
import {
  KEPT_ANNOTATION,
  REPLICAS_ANNOTATION,
  RUN_LABEL,
  STEP_LABEL,
} from "../../../core/kube/client.ts";
import type { KubeObject, KubeResource } from "../../../core/kube/objects.ts";
import { opsSchema } from "../../../core/operations/index.ts";
import type { KubeOp } from "../calls.ts";
import { performKubeOp } from "../ops.ts";
import { findKubeResidue } from "./residue.ts";

const never = new AbortController().signal;

function cluster(objects: readonly (readonly [KubeResource, KubeObject])[]) {
  const kube = fakeKube();
  for (const [resource, object] of objects) kube.put(resource, object);
  return kube;
}

const node = (name: string, tag: string | null): readonly [KubeResource, KubeObject] => [
  "nodes",
  {
    metadata: { name, labels: tag === null ? {} : { [STEP_LABEL]: tag } },
    spec: { unschedulable: true },
  } as KubeObject,
];
const scaled = (
  resource: KubeResource,
  annotations: Record<string, string>,
): readonly [KubeResource, KubeObject] => [
  resource,
  {
    metadata: {
      name: "web",
      namespace: "demo",
      labels: { [STEP_LABEL]: "fd-ab12-1" },
      annotations,
    },
    spec: { replicas: 0 },
  } as KubeObject,
];
const namespace = (name: string, run: string | null): readonly [KubeResource, KubeObject] => [
  "namespaces",
  { metadata: { name, labels: run === null ? {} : { [RUN_LABEL]: run } } },
];

test("labelled nodes, workloads and namespaces are residue, each with an operation that fixes it", async () => {
  const kube = cluster([
    node("node-1", "fd-ab12-1"),
    node("node-2", null),
    scaled("deployments", { [REPLICAS_ANNOTATION]: "6" }),
    scaled("statefulsets", { [REPLICAS_ANNOTATION]: "3" }),
    namespace("firedrill-ab12", "20261121-ab12"),
    namespace("firedrill-of-somebody", null),
  ]);
  const found = await findKubeResidue(kube, [], never);
  expect(found).toMatchObject([
    {
      kind: "node-cordoned",
      what: reports("node-1", "cordoned", "fd-ab12-1"),
      fix: [{ op: "kube.cordon", node: "node-1", unschedulable: false, tag: "fd-ab12-1" }],
    },
    {
      kind: "scaled",
      what: reports("Deployment demo/web", "0", "fd-ab12-1", "6"),
      fix: [
        {
          op: "kube.scale",
          resource: "deployments",
          namespace: "demo",
          name: "web",
          replicas: 6,
          tag: null,
        },
      ],
    },
    {
      kind: "scaled",
      what: reports("StatefulSet demo/web", "0", "fd-ab12-1", "3"),
      fix: [
        {
          op: "kube.scale",
          resource: "statefulsets",
          namespace: "demo",
          name: "web",
          replicas: 3,
          tag: null,
        },
      ],
    },
    {
      kind: "namespace",
      what: reports("firedrill-ab12", "20261121-ab12"),
      fix: [{ op: "kube.deleteNamespace", name: "firedrill-ab12" }],
    },
  ]);
  expect(opsSchema.safeParse(found.flatMap(({ fix }) => fix)).success).toBe(true);
});

test("objects of a run in progress are not residue, whether matched by step tag or by run", async () => {
  const kube = cluster([
    node("node-1", "fd-ab12-1"),
    node("node-2", "fd-ab12-10"),
    scaled("deployments", { [REPLICAS_ANNOTATION]: "6" }),
    namespace("firedrill-ab12", "20261121-ab12"),
    namespace("firedrill-ab123", "20261121-ab123"),
  ]);
  const left = async (tags: readonly string[]) =>
    (await findKubeResidue(kube, tags, never)).map(({ what }) => what);
  expect(await left(["fd-ab12-1"])).toEqual([
    reports("node-2", "cordoned", "fd-ab12-10"),
    reports("firedrill-ab123", "20261121-ab123"),
  ]);
  expect(await left(["fd-ab123-1"])).toContainEqual(reports("firedrill-ab12", "20261121-ab12"));
  expect(await left(["fd-ab12"])).toEqual([reports("firedrill-ab123", "20261121-ab123")]);
});

test("residue has no fix if the replica count is missing or the namespace has a foreign name", async () => {
  const notes: readonly Record<string, string>[] = [
    {},
    { [REPLICAS_ANNOTATION]: "many" },
    { [REPLICAS_ANNOTATION]: "-1" },
  ];
  for (const annotations of notes) {
    const [found] = await findKubeResidue(cluster([scaled("deployments", annotations)]), [], never);
    expect(found?.fix).toEqual([]);
    expect(found?.what).toEqual(mentions("replica count", "not recorded"));
  }
  const [other] = await findKubeResidue(cluster([namespace("payments", "x")]), [], never);
  expect(other).toMatchObject({ kind: "namespace", fix: [] });
});

const terminating = (
  conditions: readonly object[],
  meta: object = {},
): readonly [KubeResource, KubeObject] => [
  "namespaces",
  {
    metadata: {
      name: "firedrill-ab12",
      labels: { [RUN_LABEL]: "x-ab12" },
      deletionTimestamp: "2026-01-01T00:00:00Z",
      ...meta,
    },
    status: { phase: "Terminating", conditions },
  } as KubeObject,
];
const said = (type: string, status: "True" | "False", message: string): object => ({
  type,
  status,
  message,
});
const gone = said("NamespaceContentRemaining", "False", "All content successfully removed");

test.each([
  [[], {}, "Kubernetes is still deleting namespace firedrill-ab12"],
  [
    [
      said(
        "NamespaceDeletionDiscoveryFailure",
        "True",
        "Discovery failed for some groups: metrics.k8s.io/v1beta1",
      ),
      gone,
    ],
    {},
    "Discovery failed for some groups: metrics.k8s.io/v1beta1",
  ],
  [
    [said("NamespaceFinalizersRemaining", "True", "example.org/hold in 1 resource instances")],
    {},
    "example.org/hold in 1",
  ],
  [
    [said("NamespaceContentRemaining", "True", "pods. has 1 resource instances")],
    {},
    "pods. has 1 resource instances",
  ],
  [
    [gone],
    { finalizers: ["controller.example.org/namespace"] },
    "its own finalizers are still there: controller.example.org/namespace",
  ],
])(
  "a run's terminating namespace is harmless and reported with its cause: %j %j",
  async (conditions, meta, says) => {
    const [found, ...more] = await findKubeResidue(
      cluster([terminating(conditions, meta)]),
      [],
      never,
    );
    expect(more).toEqual([]);
    expect(found).toMatchObject({
      kind: "namespace",
      fix: [],
      harmless: true,
      what: expect.stringContaining(says) as string,
    });
  },
);

test("a namespace that the cluster refused to delete is harmless, and can be retried", async () => {
  const [resource, object] = namespace("firedrill-ab12", "x-ab12");
  const kept = {
    ...object,
    metadata: { ...object.metadata, annotations: { [KEPT_ANNOTATION]: "a policy protects it" } },
  };
  expect(await findKubeResidue(cluster([[resource, kept]]), [], never)).toMatchObject([
    {
      harmless: true,
      what: expect.stringContaining("a policy protects it") as string,
      fix: [{ op: "kube.deleteNamespace" }],
    },
  ]);
});

test("canaries in a user's namespace are found by label and removed, leaving the namespace", async () => {
  const of = (run: string | null, name: string): readonly [KubeResource, KubeObject] => [
    "configmaps",
    { metadata: { name, namespace: "drills", labels: run === null ? {} : { [RUN_LABEL]: run } } },
  ];
  const kube = cluster([
    of("x-ab12", "beat"),
    of("x-ab12", "counter"),
    of(null, "settings"),
    namespace("drills", null),
  ]);
  const [found, ...more] = await findKubeResidue(kube, [], never);
  expect(more).toEqual([]);
  expect(found).toMatchObject({
    kind: "canaries",
    harmless: true,
    what: reports("2", "x-ab12", "drills"),
  });
  for (const op of opsSchema.parse(found?.fix)) await performKubeOp(op as KubeOp, { kube }, never);
  expect(kube.all("configmaps").map(({ metadata }) => metadata.name)).toEqual(["settings"]);
  expect(kube.all("namespaces")).toHaveLength(1);
});

test("an unreachable API is thrown to the caller", async () => {
  const kube = cluster([]);
  for (const server of kube.servers) kube.down.add(server);
  await expect(findKubeResidue(kube, [], never)).rejects.toMatchObject({
    code: "KUBE_UNREACHABLE",
  });
});
