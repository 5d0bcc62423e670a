// A control plane that answers Firedrill may still fail the cluster's own clients.
import { expect, test } from "vitest";
import type { Node } from "../../src/core/kube/objects.ts";
import type { KubeAccess } from "../../src/core/kube/permission.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import { drill, listEvents } from "./drill.ts";
import type { Traits } from "./model/traits.ts";
import type { Stage } from "./simulate.ts";

const CRASH = "kubernetes/apiserver-crash";
const REAL = { environment: "staging", isApproved: true, withKubernetes: true } as const;
const set = { server: "apiserver-cp-1" };
const TIED = { watcherServers: { "w-1": "cp-1" } };

type Run = Awaited<ReturnType<typeof drill>>;

/** Changes the traits when the first fault begins. */
function fromFault(traits: Partial<Traits>) {
  return ({ type }: RunEvent, { world }: Stage): void => {
    if (type === "step.intent") Object.assign(world.traits, traits);
  };
}

function listSkipped(run: Run): readonly string[] {
  return listEvents(run, "paths.skipped").map(({ what }) => what);
}

function listCanaryServices({ world }: Run): readonly unknown[] {
  const services = world.cluster().kube.all("services");
  return services.filter(({ metadata }) => metadata.name.startsWith("firedrill"));
}

test.each([{}, REAL])("a healthy cluster shows every path, and leaves nothing: %j", async (how) => {
  const run = await drill(CRASH, { ...how, set });
  expect(run.outcome).toBe("passed");
  const [during, after] = listEvents(run, "paths.checked");
  const clean = { broken: [], undecided: [], unknown: [] };
  expect([during, after]).toMatchObject([clean, clean]);
  expect(during?.working.map(({ path }) => path)).toEqual(["token", "api", "route", "dns"]);
  expect(during?.working[0]?.names).toEqual(["cp-2", "cp-3"]);
  expect(after?.working[0]?.names).toEqual(["cp-1", "cp-2", "cp-3"]);
  expect([listSkipped(run), listCanaryServices(run)]).toEqual([[], []]);
});

test.each([
  [CRASH, { set }],
  [CRASH, { ...REAL, set }],
  ["kubernetes/server-crash", REAL],
])("%s fails for one node's kube-proxy that knows only the victim", async (name, how) => {
  const run = await drill(name, { ...how, traits: TIED });
  expect(run.outcome).toBe("failed");
  expect(run.summary).toMatch(/^Services were frozen on w-1: /);
  expect(run.reasons[0]).toMatch(/kube-proxy.* load balancer/);
  expect(run.summary).not.toContain("connections to the API");
});

test.each([
  [Infinity, "failed"],
  [35_000, "passed"],
])(
  "a dead API server stays in the pods' Service for %d ms: %s",
  async (dropEndpointMs, outcome) => {
    const run = await drill(CRASH, { ...REAL, set, traits: { dropEndpointMs } });
    expect(run.outcome).toBe(outcome);
    expect(/connections to the API.*endpoint-reconciler-type/.test(run.summary)).toBe(
      outcome === "failed",
    );
    expect(listEvents(run, "paths.checked")[0]?.undecided).toEqual([]);
  },
);

test("the victim's own kube-proxy may wait for the undo", async () => {
  const traits = { watcherServers: { "cp-1": "cp-1" } };
  expect((await drill(CRASH, { ...REAL, set, traits })).outcome).toBe("passed");
});

test("DNS that knows only the victim fails the run", async () => {
  const run = await drill(CRASH, { ...REAL, set, traits: { watcherServers: { dns: "cp-1" } } });
  expect(run.outcome).toBe("failed");
  expect(run.summary).toMatch(/^A Service's new name did not resolve/);
});

test("DNS that fails together with the pods' way to the API points at that way", async () => {
  const traits = { watcherServers: { dns: "cp-1" }, dropEndpointMs: Infinity };
  const { summary } = await drill(CRASH, { ...REAL, set, traits });
  expect(summary).toMatch(
    /Pods lost their way to the API .* did not resolve .* --advertise-address/,
  );
});

test("a path that works at first, and breaks later in the fault, fails the run", async () => {
  const onEvent = ({ type }: RunEvent, { world }: Stage): void => {
    const stick = (stuckWatchers: string[]) => Object.assign(world.traits, { stuckWatchers });
    if (type !== "step.intent") return;
    world.clock.after(40_000, () => stick(["dns"]));
    world.clock.after(110_000, () => stick([]));
  };
  const run = await drill(CRASH, { ...REAL, set: { ...set, hold: "100s" }, onEvent });
  expect(run.reasons).toContainEqual(
    expect.stringMatching(/^A Service's new name did not resolve/),
  );
});

test("a victim that pods can't reach after the undo fails the run", async () => {
  const onEvent = fromFault({ serversClosedToPods: ["cp-1"] });
  const run = await drill(CRASH, { ...REAL, set, onEvent });
  expect(run.outcome).toBe("failed");
  expect(run.summary).toMatch(/^Pods could not use the API server on cp-1 .* after the drill/);
});

test("a server that rejects a token which the others accept fails the run", async () => {
  const run = await drill(CRASH, { ...REAL, set, traits: { serversWithOtherKey: ["cp-2"] } });
  expect(run.outcome).toBe("failed");
  expect(run.summary).toMatch(/^Pods could not use the API server on cp-2 /);
});

test("a victim that comes back with another key fails the run", async () => {
  const onEvent = fromFault({ serversWithOtherKey: ["cp-1"] });
  const run = await drill(CRASH, { ...REAL, set, onEvent });
  expect(run.outcome).toBe("failed");
  expect(run.summary).toMatch(/API server on cp-1 for .* after the drill/);
});

test.each([
  ["w-1", /^Services were frozen on w-1: .* after the drill/],
  ["dns", /^A Service's new name did not resolve .* after the drill/],
])("a restore fails if %s stays stale", async (watcher, summary) => {
  const onEvent = fromFault({ stuckWatchers: [watcher] });
  const run = await drill("kubernetes/restore", { ...REAL, onEvent });
  expect(run.outcome).toBe("failed");
  expect(run.reasons[0]).toMatch(summary);
});

test.each([
  [CRASH, { ...set, hold: "10s" }, "60 s"],
  // An API server that has lost its etcd keeps its watches open, on a healthy cluster too.
  ["etcd/leader-stop", {}, "2 min 15 s"],
])("%s names a path that could still have recovered", async (name, values, hold) => {
  const run = await drill(name, { ...REAL, set: values, traits: TIED });
  expect(run.outcome).toBe("passed");
  expect(run.summary).toMatch(/Service routes on w-1 had not worked for /);
  expect(run.summary).toContain(`hold the fault for ${hold}`);
});

test.each<[Partial<Traits>, RegExp]>([
  [{ stuckWatchers: ["dns"] }, /new DNS names on .* already fail before/],
  [{ serversWithOtherKey: ["cp-1", "cp-2", "cp-3"] }, /pods' tokens at .* already fail before/],
  [{ nodesWithoutImage: ["cp-2"] }, /has no image.*--set probeImage=IMAGE/],
])("%j refuses the run, and names every switch", async (traits, why) => {
  const run = await drill(CRASH, { ...REAL, set, traits });
  expect([run.outcome, listEvents(run, "step.intent")]).toEqual(["refused", []]);
  expect(run.summary).toMatch(why);
  expect(run.summary).toContain("--set service=none --set clientPaths=false");
  expect(listCanaryServices(run)).toEqual([]);
});

test("a server that signs new tokens with another key fails the run", async () => {
  const onEvent = fromFault({ serversSigningWrongly: ["cp-1"] });
  const run = await drill(CRASH, { ...REAL, set, onEvent });
  expect(run.outcome).toBe("failed");
  expect(run.summary).toMatch(/^Pods could not use the API server .* after the drill/);
});

test("routes that were frozen beforehand are not checked, but their node's pods lose the API", async () => {
  const run = await drill(CRASH, { ...REAL, set, traits: { stuckWatchers: ["w-1"] } });
  expect(listSkipped(run)).toEqual([
    expect.stringMatching(/^Service routes on w-1, which didn't work before/),
  ]);
  expect(run.outcome).toBe("failed");
  expect(run.summary).toMatch(/^Some of the pods' connections to the API failed on w-1 /);
});

test("a role that doesn't allow the check refuses the run", async () => {
  const refused = async (accesses: readonly KubeAccess[]) =>
    accesses.filter(({ on, verb }) => on === "services" && verb === "create");
  const run = await drill(CRASH, {
    ...REAL,
    set,
    traits: TIED,
    before: ({ target }) => ({ target: { ...target, permissions: { own: [], refused } } }),
  });
  expect([run.outcome, listEvents(run, "step.intent")]).toEqual(["refused", []]);
  expect(run.summary).toContain("may not create services");
});

test("a simulated node gets no pod", async () => {
  const run = await drill(CRASH, {
    set,
    traits: TIED,
    prepare: (world) => {
      const { kube } = world.cluster();
      const annotations = { "kwok.x-k8s.io/node": "fake" };
      for (const node of kube.all<Node>("nodes").filter(({ metadata }) => metadata.name === "w-1"))
        kube.put("nodes", { ...node, metadata: { ...node.metadata, annotations } });
    },
  });
  expect([run.outcome, listSkipped(run)]).toEqual(["passed", []]);
});

test("the parameter turns the check off", async () => {
  const run = await drill(CRASH, { ...REAL, set: { ...set, clientPaths: "false" }, traits: TIED });
  expect([run.outcome, listEvents(run, "paths.checked")]).toEqual(["passed", []]);
});

test("a playbook may accept the harm", async () => {
  const run = await drill(CRASH, {
    set,
    traits: TIED,
    edit: (playbook) => ({ ...playbook, accept: [{ probe: "client-paths", reason: "known" }] }),
  });
  expect(run.outcome).toBe("passed");
  expect(run.summary).toContain("Accepted (known)");
});

test("an automatic hold that ends while a path could still recover gives no verdict", async () => {
  const traits = { dropEndpointMs: 40_000 };
  const onEvent = ({ type }: RunEvent, { world }: Stage): void => {
    // One failed request ends the wait on a real cluster.
    const fail = (halfFailing: string[]) => Object.assign(world.traits, { halfFailing });
    if (type !== "step.intent") return;
    world.clock.after(22_000, () => fail(["web"]));
    world.clock.after(22_400, () => fail([]));
  };
  const run = await drill(CRASH, { ...REAL, set, traits, onEvent });
  expect([run.outcome, run.summary]).toEqual([
    "inconclusive",
    expect.stringContaining("had not worked for"),
  ]);
});
