// The pod's real program, over a socket in place of port forwarding.
import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { fakeKube } from "../../../../test/support/fake-kube.ts";
import { memoryTarget } from "../../../../test/support/memory-target.ts";
import { webServer } from "../../../../test/support/web-server.ts";
import { canaryMeta } from "../../../core/kube/canary/canaries.ts";
import type { Node, Pod } from "../../../core/kube/objects.ts";
import { PROBES_NAMESPACE } from "../../../core/kube/permission.ts";
import type { Target } from "../../../core/target/target.ts";
import { deleteCanaries } from "../../../operations/kube/canaries.ts";
import { findKubeResidue } from "../../../operations/kube/residue/residue.ts";
import { serviceParams } from "../../../probes/kinds/service.ts";
import { buildRequest } from "../../../probes/request/build.ts";
import { requestSettings } from "../../../probes/request/fields.ts";
import { openLink } from "../../../probes/service/link.ts";
import { createAgent } from "../../../probes/service/serve.ts";
import { monoMs } from "../../../util/clock.ts";
import { sha256 } from "../../../util/digest.ts";
import { openSharedPods } from "./shared-pods.ts";

const { signal } = new AbortController();
const TOKEN = "t0ken";

async function startSuite(isEarly = false) {
  const expiry = new AbortController();
  const silences: number[] = [];
  const agent = createAgent({
    expiry: expiry.signal,
    tokenDigest: sha256(TOKEN),
    lookup: () => undefined,
    onContact: () => undefined,
    onReset: (ms) => void silences.push(ms),
  });
  await once(agent.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void agent.close());
  const state = { answers: true, refusals: 0, created: 0, node: "cp", image: "" };
  const linkTo = () =>
    openLink(async () => {
      if (!state.answers || state.refusals-- > 0) throw new Error("no answer");
      return connect((agent.address() as AddressInfo).port, "127.0.0.1");
    }, TOKEN);
  const kube = fakeKube();
  const target: Target = {
    ...memoryTarget({}),
    kube,
    residue: (tags) => findKubeResidue(kube, tags, signal),
    perform: async (op) =>
      op.op === "kube.deleteCanaries" ? deleteCanaries(op, kube, signal) : null,
  };
  const pods = openSharedPods(target, async (_kube, { runId, place }) => {
    const name = `firedrill-client-${++state.created}`;
    const metadata = { ...canaryMeta(kube, name, runId), namespace: PROBES_NAMESPACE };
    const status = { containerStatuses: [{ name: "client", state: { running: {} } }] };
    kube.put("pods", { metadata, spec: { nodeName: place.nodes[0] }, status } as unknown as Pod);
    return { namespace: PROBES_NAMESPACE, name, token: TOKEN };
  });
  const provide = () => {
    const params = serviceParams.parse({ workloads: "all", image: state.image });
    const place = { zone: null, nodes: [state.node] };
    return pods.provide(kube, { runId: "run-1", params, place, silenceMs: 1234 }, signal, linkTo);
  };
  if (isEarly) {
    const status = { conditions: [{ type: "Ready", status: "True" }] };
    kube.put("nodes", { metadata: { name: "cp" }, status } as Node);
    pods.startEarly(kube, serviceParams.parse({ workloads: "all" }), signal);
    state.refusals = 1;
  }
  return { first: await provide(), provide, pods, target, kube, state, expiry, silences, linkTo };
}

test("a later run gets the same pod, without the earlier run's jobs", async () => {
  const { first, provide, linkTo, silences, kube } = await startSuite();
  using web = await webServer((_request, response) => void response.end());
  using link = linkTo();
  const request = await buildRequest(
    requestSettings({ url: `http://${web.host}` }),
    { kube } as never,
    signal,
  );
  await link.ask(
    { op: "start", id: "web", request, deadlineMs: 5000, t0Ms: monoMs(), everyMs: 20 },
    signal,
  );
  const read = () => link.ask({ op: "read", id: "web", from: 0, stop: false }, signal);
  expect(await read()).toHaveProperty("shots");
  expect(await provide()).toBe(first);
  expect(await read()).not.toHaveProperty("shots");
  expect(silences).toEqual([1234]);
});

test.each<[string, (suite: Awaited<ReturnType<typeof startSuite>>) => unknown]>([
  ["has another image", ({ state }) => Object.assign(state, { image: "node:22" })],
  ["is in the fault's way", ({ state }) => Object.assign(state, { node: "w-2" })],
  ["doesn't answer", ({ state }) => Object.assign(state, { answers: false })],
  ["has expired", ({ expiry }) => expiry.abort()],
  ["is gone", ({ kube, first }) => kube.drop("pods", first.namespace, first.name)],
])("a pod that %s is replaced", async (_why, change) => {
  const suite = await startSuite();
  change(suite);
  expect((await suite.provide()).name).not.toBe(suite.first.name);
});

test("the pod is a leftover only to other commands, and only until its own has ended", async () => {
  const { pods, target } = await startSuite();
  expect(await pods.target.residue([], signal)).toEqual([]);
  expect(await target.residue([], signal)).toMatchObject([{ kind: "canaries" }]);
  await pods[Symbol.asyncDispose]();
  expect(await target.residue([], signal)).toEqual([]);
});

test("the first run waits for a pod that was started early, and sets its own time", async () => {
  const { state, silences } = await startSuite(true);
  expect([state.created, silences]).toEqual([1, [1234]]);
});
