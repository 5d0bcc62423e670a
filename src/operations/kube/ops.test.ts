import { expect, test } from "vitest";
import { type FakeKube, fakeKube } from "../../../test/support/fake-kube.ts";
import { errorWith } from "../../../test/support/message-values.ts";
import {
  KEPT_ANNOTATION,
  REPLICAS_ANNOTATION,
  RUN_LABEL,
  STEP_LABEL,
} from "../../core/kube/client.ts";
import type { KubeObject, Node, Workload } from "../../core/kube/objects.ts";
import { KubeError } from "../../core/kube/status.ts";
import { say } from "../../text/say.ts";
import { sleep } from "../../util/clock.ts";
import type { KubeOp } from "./calls.ts";
import { describeKubeOp, performKubeOp } from "./ops.ts";

const never = new AbortController().signal;
const perform = async (kube: FakeKube, op: KubeOp) => performKubeOp(op, { kube }, never);
const cordon = (unschedulable: boolean, tag = "fd-a-1"): KubeOp => ({
  op: "kube.cordon",
  node: "node-1",
  unschedulable,
  tag,
});
const scaleTo = (replicas: number, tag: string | null): KubeOp => ({
  op: "kube.scale",
  resource: "deployments",
  namespace: "demo",
  name: "web",
  replicas,
  tag,
});

function withNode(spec: Node["spec"] = {}, labels: Record<string, string> = {}) {
  const kube = fakeKube();
  kube.put("nodes", {
    metadata: { name: "node-1", labels: { zone: "a", ...labels } },
    spec,
  } as KubeObject);
  return { kube, node: (): Node | undefined => kube.all<Node>("nodes")[0] };
}

function withDeployment(replicas: number) {
  const kube = fakeKube();
  kube.put("deployments", {
    metadata: { name: "web", namespace: "demo", annotations: { other: "x" } },
    spec: { replicas },
  } as KubeObject);
  return { kube, web: (): Workload | undefined => kube.all<Workload>("deployments")[0] };
}

/** Makes the next `times` calls of `verb` fail with this error. */
function failing(
  kube: FakeKube,
  verb: "patch" | "remove" | "get",
  times: number,
  error: () => Error,
): FakeKube {
  const real = kube[verb] as (...args: readonly unknown[]) => Promise<unknown>;
  let left = times;
  return {
    ...kube,
    [verb]: async (...args: readonly unknown[]) =>
      left-- > 0 ? Promise.reject(error()) : real(...args),
  };
}

const refusal = (code: number, reason: string): KubeError =>
  new KubeError("KUBE_CALL_FAILED", say`${code} ${reason}`, {
    code,
    reason,
    message: reason,
    retryAfterS: null,
    causes: [],
  });

test("a cordon and its label are set in one write and removed together; other labels stay", async () => {
  const { kube, node } = withNode();
  await perform(kube, cordon(true));
  expect(kube.calls.filter((call) => call.startsWith("patch"))).toHaveLength(1);
  expect(node()?.spec?.unschedulable).toBe(true);
  expect(node()?.metadata.labels).toEqual({ zone: "a", [STEP_LABEL]: "fd-a-1" });
  await perform(kube, cordon(true));
  expect(kube.calls.filter((call) => call.startsWith("patch"))).toHaveLength(1);
  await perform(kube, cordon(false));
  expect(node()?.spec?.unschedulable).toBeUndefined();
  expect(node()?.metadata.labels).toEqual({ zone: "a" });
  expect(await perform(kube, cordon(false))).toMatchObject({ already: true });
});

test("a node that was already cordoned is left alone", async () => {
  const { kube, node } = withNode({ unschedulable: true });
  expect(await perform(kube, cordon(true))).toMatchObject({ already: true });
  expect(node()?.metadata.labels).toEqual({ zone: "a" });
  expect(await perform(kube, cordon(false))).toMatchObject({ notOurs: true });
  expect(node()?.spec?.unschedulable).toBe(true);
});

test("a node that another step holds is neither cordoned nor uncordoned by this one", async () => {
  const { kube, node } = withNode({ unschedulable: true }, { [STEP_LABEL]: "fd-b-2" });
  await expect(perform(kube, cordon(true))).rejects.toThrow(
    errorWith("KUBE_CALL_FAILED", "node-1", "already changed by step", "fd-b-2"),
  );
  expect(await perform(kube, cordon(false))).toMatchObject({ heldBy: "fd-b-2" });
  expect(node()?.spec?.unschedulable).toBe(true);
});

test("a node that vanished needs no uncordoning, and cannot be cordoned", async () => {
  const kube = fakeKube();
  expect(await perform(kube, cordon(false))).toEqual({ node: "node-1", gone: true });
  await expect(perform(kube, cordon(true))).rejects.toThrow(
    errorWith("KUBE_CALL_FAILED", "node-1", "cordoned", "not exist"),
  );
  const other = withNode({ unschedulable: true }, { [STEP_LABEL]: "fd-a-1" });
  const late = failing(other.kube, "patch", 1, () => refusal(404, "NotFound"));
  expect(await perform(late, cordon(false))).toEqual({ node: "node-1", gone: true });
});

test("transient errors are retried, and permanent ones are not", async () => {
  const { kube, node } = withNode();
  await perform(
    failing(kube, "patch", 2, () => refusal(409, "Conflict")),
    cordon(true),
  );
  expect(node()?.spec?.unschedulable).toBe(true);
  const forbidden = failing(
    kube,
    "patch",
    1,
    () =>
      new KubeError("KUBE_FORBIDDEN", say`no`, {
        code: 403,
        reason: "Forbidden",
        message: "no",
        retryAfterS: null,
        causes: [],
      }),
  );
  await expect(perform(forbidden, cordon(false))).rejects.toMatchObject({ code: "KUBE_FORBIDDEN" });
  const silent = failing(
    kube,
    "get",
    2,
    () =>
      new KubeError("KUBE_UNREACHABLE", say`refused`, {
        code: 0,
        reason: "",
        message: "",
        retryAfterS: null,
        causes: [],
      }),
  );
  await perform(silent, cordon(false));
  expect(node()?.spec?.unschedulable).toBeUndefined();
});

test("an abort stops the retries with its reason", async () => {
  const kube = fakeKube();
  for (const server of kube.servers) kube.down.add(server);
  const stop = new AbortController();
  const doing = performKubeOp(cordon(true), { kube }, stop.signal);
  stop.abort(new Error("enough"));
  await expect(doing).rejects.toThrow("enough");
});

test("scaling records the original replica count once, and undo removes the record", async () => {
  const { kube, web } = withDeployment(6);
  expect(await perform(kube, scaleTo(0, "fd-a-1"))).toEqual({ replicas: 0, before: 6 });
  expect(web()).toMatchObject({
    spec: { replicas: 0 },
    metadata: {
      labels: { [STEP_LABEL]: "fd-a-1" },
      annotations: { other: "x", [REPLICAS_ANNOTATION]: "6" },
    },
  });
  await perform(kube, scaleTo(1, "fd-a-1"));
  await perform(kube, scaleTo(0, "fd-a-1"));
  expect(web()?.metadata.annotations?.[REPLICAS_ANNOTATION]).toBe("6");
  await expect(perform(kube, scaleTo(0, "fd-b-1"))).rejects.toThrow("already changed by step");
  await perform(kube, scaleTo(6, null));
  expect(web()?.spec?.replicas).toBe(6);
  expect(web()?.metadata.annotations).toEqual({ other: "x" });
  expect(web()?.metadata.labels).toEqual({});
});

test("undo changes nothing if the workload is not marked as scaled by us", async () => {
  const { kube, web } = withDeployment(4);
  expect(await perform(kube, scaleTo(6, null))).toEqual({ replicas: 4, already: true });
  expect(web()?.spec?.replicas).toBe(4);
  kube.drop("deployments", "demo", "web");
  expect(await perform(kube, scaleTo(6, null))).toEqual({ gone: true });
  await expect(perform(kube, scaleTo(0, "fd-a-1"))).rejects.toThrow(
    errorWith("KUBE_CALL_FAILED", "demo/web", "scaled", "not exist"),
  );
});

test("pods are deleted by name and uid, so a replacement pod stays", async () => {
  const kube = fakeKube();
  const [one, two] = ["a", "b"].map((name) =>
    kube.put("pods", { metadata: { name, namespace: "demo" } }),
  );
  const uids = { a: one?.metadata.uid ?? "", b: two?.metadata.uid ?? "" };
  kube.drop("pods", "demo", "b");
  kube.put("pods", { metadata: { name: "b", namespace: "demo" } });
  const pods = [
    { name: "a", uid: uids.a },
    { name: "b", uid: uids.b },
  ];
  expect(
    await perform(kube, { op: "kube.deletePods", namespace: "demo", pods, gracePeriodSeconds: 0 }),
  ).toEqual({
    pods: [
      { pod: "demo/a", uid: uids.a, deleted: true },
      { pod: "demo/b", uid: uids.b, deleted: false },
    ],
  });
  expect(kube.all("pods").map(({ metadata }) => metadata.name)).toEqual(["b"]);
});

const remove: KubeOp = { op: "kube.deleteNamespace", name: "firedrill-ab12" };

test("our namespace is deleted and awaited, a missing one is fine, and an unlabelled one is untouched", async () => {
  const kube = fakeKube();
  expect(await perform(kube, remove)).toEqual({ namespace: "firedrill-ab12", already: true });
  kube.put("namespaces", { metadata: { name: "firedrill-ab12" } });
  await expect(perform(kube, remove)).rejects.toThrow(`it has no label ${RUN_LABEL}`);
  expect(kube.all("namespaces")).toHaveLength(1);

  const labels = { [RUN_LABEL]: "x-ab12" };
  kube.put("namespaces", { metadata: { name: "firedrill-ab12", labels } });
  let asked = 0;
  const slow: FakeKube = {
    ...kube,
    remove: async () => {
      asked += 1;
      kube.put("namespaces", {
        metadata: { name: "firedrill-ab12", labels, deletionTimestamp: "2026-01-01T00:00:00Z" },
      });
      return true;
    },
  };
  let done = false;
  const doing = perform(slow, remove).then((seen) => {
    done = true;
    return seen;
  });
  await sleep(300, never);
  expect(done).toBe(false);
  kube.drop("namespaces", undefined, "firedrill-ab12");
  expect(await doing).toMatchObject({
    namespace: "firedrill-ab12",
    tookMs: expect.any(Number) as number,
  });
  expect(asked).toBe(1);
});

test("a namespace that the cluster refuses to delete is annotated with the reason and reported as left", async () => {
  const kube = fakeKube();
  kube.put("namespaces", {
    metadata: { name: "firedrill-ab12", labels: { [RUN_LABEL]: "x-ab12" } },
  });
  const said = {
    code: 403,
    reason: "Forbidden",
    message: "namespaces are protected",
    retryAfterS: null,
    causes: [],
  };
  const refusing: FakeKube = {
    ...kube,
    remove: async () => {
      throw new KubeError(
        "KUBE_CALL_FAILED",
        say`cannot delete it: namespaces are protected`,
        said,
      );
    },
  };
  expect(await perform(refusing, remove)).toMatchObject({ left: "namespaces are protected" });
  expect(kube.all("namespaces")[0]?.metadata.annotations).toEqual({
    [KEPT_ANNOTATION]: "namespaces are protected",
  });
});

test("waiting for API servers polls each until it is ready", async () => {
  const kube = fakeKube();
  kube.down.add("apiserver-2");
  const answers = [500, 200];
  const half: FakeKube = {
    ...kube,
    raw: async (path, query, signal) => {
      const seen = await kube.raw(path, query, signal);
      return query.server === "apiserver-3"
        ? { ...seen, status: answers.shift() ?? 200, body: "[+]ping ok\n[-]etcd failed" }
        : seen;
    },
  };
  const components = ["apiserver-1", "apiserver-2", "apiserver-3"];
  const doing = perform(half, { op: "wait.apiReady", components });
  await sleep(150, never);
  kube.down.delete("apiserver-2");
  expect(await doing).toEqual({
    readyMs: Object.fromEntries(components.map((name) => [name, expect.any(Number) as number])),
  });
  expect(answers).toEqual([]);
  await expect(perform(kube, { op: "wait.apiReady", components: ["apiserver-9"] })).rejects.toThrow(
    errorWith("USAGE", "no API server", "apiserver-9"),
  );
});

test("every operation describes its API calls", () => {
  const drain = {
    op: "kube.drain",
    node: "node-1",
    ignoreDaemonSets: true,
    deleteEmptyDirData: true,
    force: false,
    disableEviction: false,
    gracePeriodSeconds: 5,
    timeoutMs: 300_000,
  } as const;
  const ops: readonly KubeOp[] = [
    cordon(true),
    cordon(false),
    drain,
    {
      ...drain,
      disableEviction: true,
      ignoreDaemonSets: false,
      deleteEmptyDirData: false,
      gracePeriodSeconds: null,
    },
    scaleTo(0, "fd-a-1"),
    scaleTo(6, null),
    {
      op: "kube.deletePods",
      namespace: "demo",
      pods: [{ name: "a", uid: "1" }],
      gracePeriodSeconds: 0,
    } as const,
    remove,
    { op: "wait.apiReady", components: ["apiserver-1", "apiserver-2"] } as const,
  ];
  expect(ops.map(describeKubeOp)).toEqual([
    "PATCH nodes/node-1: spec.unschedulable true, label firedrill.dev/step=fd-a-1",
    "PATCH nodes/node-1: spec.unschedulable and label firedrill.dev/step=fd-a-1 removed",
    "POST pods/eviction for each pod on node node-1 (leaving those of DaemonSets, emptyDir data goes, grace period 5 s), until they are gone or 5 min are over",
    "DELETE pods for each pod on node node-1, until they are gone or 5 min are over",
    "PATCH deployments/web in demo: spec.replicas 0, label firedrill.dev/step=fd-a-1, the prior number as an annotation",
    "PATCH deployments/web in demo: spec.replicas 6, our label and annotation removed",
    "DELETE pods in demo: a (uid 1), grace period 0 s",
    "DELETE namespaces/firedrill-ab12 if it has the label firedrill.dev/run, and wait until it is gone or the cluster says what keeps it",
    "GET /readyz at apiserver-1, apiserver-2 until each says ok",
  ]);
});

test("a restart says that it deletes an operator's pods", () => {
  const web = { resource: "deployments", namespace: "shop", name: "web" } as const;
  const db = { resource: "pods", namespace: "shop", name: "db" } as const;
  const op = { op: "kube.restart", timeoutMs: 300_000 } as const;
  const deletion =
    "DELETE the pods of db in shop, one at a time; wait until the old pods are gone or 5 min are over";
  expect(describeKubeOp({ ...op, workloads: [db] })).toBe(deletion);
  expect(describeKubeOp({ ...op, workloads: [db, web] })).toBe(
    `PATCH deployments/web in shop: annotation restartedAt on the pod template; ${deletion}`,
  );
});
