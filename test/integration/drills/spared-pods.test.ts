// One rule spares stores and pods that hold data, wherever Firedrill picks a pod by itself.
import { describe, expect, test } from "vitest";
import { fitToTarget, loadPlaybooks } from "../../../src/app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../../src/app/registry.ts";
import { copyShippedPlaybook } from "../../../src/cli/init/copy.ts";
import type { Pod, Workload } from "../../../src/core/kube/objects.ts";
import { pickVictims } from "../../../src/drills/container-kill/pick.ts";
import { tailorPodKill } from "../../../src/features/exercises/cli/init/tailor.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { checkSpared } from "../../../src/runner/guards/spared-guard.ts";
import { findGuessedPods } from "../../../src/runner/plan/look-up.ts";
import { readContext } from "../../../src/runner/plan/read-context.ts";
import { type FakeKube, fakeKube } from "../../support/fake-kube.ts";
import { memoryTarget } from "../../support/memory-target.ts";
import { pod } from "../../support/ready-cluster.ts";
import { captureIo } from "../../support/run-cli.ts";
import { healthyDeployment } from "../../support/workloads.ts";

const { signal } = new AbortController();

interface Traits {
  readonly spec?: object;
  /** Only on the pods, as a worker sets them while it has a job. */
  readonly annotations?: Readonly<Record<string, string>>;
}

function addApp(kube: FakeKube, name: string, { spec, annotations }: Traits = {}): FakeKube {
  const plain = healthyDeployment("shop", name);
  const template = { ...plain.spec?.template, spec };
  kube.put("deployments", { ...plain, spec: { ...plain.spec, template } } as Workload);
  for (const index of [1, 2]) {
    const labels = { app: name, "pod-template-hash": "abc" };
    const own = pod("shop", `${name}-abc-${index}`, "a", labels, "ReplicaSet", `${name}-abc`);
    const metadata = { ...own.metadata, annotations };
    kube.put("pods", { ...own, metadata, spec: { ...own.spec, ...spec } } as Pod);
  }
  return kube;
}

async function fit(name: string, kube: FakeKube, set: Readonly<Record<string, string>> = {}) {
  const target = { ...memoryTarget(), kube };
  const loaded = await loadPlaybooks(captureIo(".").io, [name], await loadRegistry(), set, false);
  if (loaded?.[0] === undefined) throw new Error(`${name} has problems`);
  const playbook = await fitToTarget(loaded[0], target, () => undefined, signal);
  const refusals = await checkSpared(playbook, target, signal);
  return { selector: playbook.parameters["selector"]?.value, isRefused: refusals.length > 0 };
}

const protect = (value: string): Traits => ({
  annotations: { "karpenter.sh/do-not-disrupt": value },
});

describe.each<[string, Traits]>([
  ["a store", { spec: { containers: [{ name: "main", image: "redis:8" }] } }],
  ["an emptyDir", { spec: { volumes: [{ name: "data", emptyDir: {} }] } }],
  ["a claim", { spec: { volumes: [{ name: "data", persistentVolumeClaim: {} }] } }],
  ["a protected pod", protect("true")],
  ["a pod that is protected for a time", protect("1h30m")],
])("%s", (_name, traits) => {
  const beside = (): FakeKube => addApp(addApp(fakeKube(), "carts", traits), "front");

  test.each(["workloads/pod-loss", "nodes/container-crash"])("is spared by %s", async (name) => {
    expect(await fit(name, beside())).toEqual({ selector: "app=front", isRefused: false });
    const byDefault = addApp(fakeKube(), "web", traits);
    expect(await fit(name, byDefault, { namespace: "shop" })).toMatchObject({ isRefused: true });
    const named = { namespace: "shop", selector: "app=web" };
    expect(await fit(name, byDefault, named)).toMatchObject({ isRefused: false });
  });

  test("is spared by init", async () => {
    expect(await tailorPodKill("", { kube: beside() }, signal)).toMatchObject({
      versions: [{ set: { selector: "app=front" } }],
    });
  });

  test("is spared by a crash of all workloads on a team's cluster", async () => {
    const kube = addApp(fakeKube(), "carts", traits);
    const target = { ...memoryTarget(), kube, environment: "staging" as const };
    const context = readContext(target, "run", 0, 1, new Map(), signal);
    await expect(pickVictims(context, { workloads: "all", includeWorkers: true })).rejects.toThrow(
      "every selected workload is spared",
    );
  });
});

test("a pod that declines Karpenter's protection may be picked", async () => {
  const kube = addApp(fakeKube(), "web", protect("false"));
  expect(await fit("workloads/pod-loss", kube)).toEqual({ selector: "app=web", isRefused: false });
});

test("a selector that would also match a database is never guessed", async () => {
  const kube = addApp(addApp(fakeKube(), "carts"), "front");
  kube.put("statefulsets", healthyDeployment("shop", "db", 1, { app: "carts", tier: "db" }));
  expect(await fit("workloads/pod-loss", kube)).toMatchObject({ selector: "app=front" });
});

test.each([
  ["app=web", true],
  ["app=carts", false],
])("a copy whose default selector is %s counts as a guess: %s", async (value, isGuess) => {
  const text = (await copyShippedPlaybook("workloads/pod-loss", "")).replace("app=web", value);
  const parsed = parsePlaybook(text, "copy.yaml", await loadRegistry(), { set: {} });
  if ("problems" in parsed) throw new Error(JSON.stringify(parsed));
  expect("guessedPods" in findGuessedPods(parsed.playbook, {})).toBe(isGuess);
});
