import { describe, expect, test } from "vitest";
import { fakeSetup, type Items } from "../../../test/support/fake-copy.ts";
import {
  budget,
  mounting,
  node,
  pods,
  replicaSet,
  requesting,
  spreadOver,
  volume,
  withStatus,
  ZONE,
} from "../../../test/support/saved-cluster.ts";
import { answerWorkloads } from "./answer.ts";
import type { SourcePod } from "./cluster.ts";
import {
  comesBack,
  countLowest,
  mayLandOnLostNode,
  mayReturn,
  playScenario,
  type Setup,
} from "./trial.ts";

const NODES = [node("a1", "a"), node("b1", "b")];
const cpu = (count: number) => requesting({ cpu: String(count) });
const apps = (some: Iterable<SourcePod>) => [...some].map(({ labels }) => labels["app"]);
const firstPod = ({ cluster }: Setup) => cluster.objects.pods[0] ?? expect.unreachable();

async function play(items: Items, how: "lose" | "drain" = "lose", preempted: string[] = []) {
  const setup = fakeSetup([NODES, ...items], ["a1"], how, preempted);
  const trials = await playScenario(setup);
  const { played } = setup.copy;
  const orders = played.map(({ order }) => order.join(" "));
  return { setup, trials, played, orders, first: trials.all[0] ?? expect.unreachable() };
}

/** Served by the app "hook", for the pods of these apps. */
function webhook(...values: string[]) {
  const service = { name: "hook", namespace: "shop" };
  const hook = {
    name: "hook",
    clientConfig: { service },
    rules: [{ apiGroups: [""], operations: ["CREATE"], resources: ["pods"] }],
    objectSelector: { matchExpressions: [{ key: "app", operator: "In", values }] },
  };
  return [
    { kind: "Service", metadata: service, spec: { selector: { app: "hook" } } },
    { kind: "ValidatingWebhookConfiguration", webhooks: [hook] },
  ];
}

describe.each(["lose", "drain"] as const)("%s", (how) => {
  test("a pod without a node stays down", async () => {
    const { setup, trials } = await play(
      [pods("large", ["a1"], cpu(5)), pods("small", ["a1"])],
      how,
    );
    expect(answerWorkloads(setup, trials).map(({ answer }) => answer)).toEqual([
      "down",
      "rescheduled",
    ]);
    expect(comesBack(setup, new Map(), firstPod(setup))).toBe(false);
  });

  test("a replacement runs on a drained node, but not on a lost one, nor if it is stuck", () => {
    const runsOn = (name: string, more = {}) => {
      const setup = fakeSetup(
        [NODES, node("a2", "a"), pods("web", ["a1"], {}, more)],
        ["a1", "a2"],
        how,
      );
      const pod = firstPod(setup);
      return comesBack(setup, new Map([[pod, { node: name, hasPreempted: false }]]), pod);
    };
    expect([runsOn("b1"), runsOn("a1"), runsOn("b1", { kind: null })]).toEqual([
      true,
      how === "drain",
      false,
    ]);
  });

  test("only a pod that tolerates every taint of the fault can be sent back", () => {
    const risks = (spec: Record<string, unknown>) => {
      const setup = fakeSetup([NODES, pods("web", ["a1"], spec)], ["a1"], how);
      return [mayLandOnLostNode, mayReturn].map((may) => may(setup.scenario, firstPod(setup)));
    };
    expect(risks({})).toEqual([false, false]);
    expect(risks({ tolerations: undefined })).toEqual([false, false]);
    expect(risks({ tolerations: [{ key: "other" }, { operator: "Exists" }] })).toEqual([
      how === "lose",
      how === "drain",
    ]);
  });

  test.each([
    [null, 1],
    [0, 4],
    [1, 3],
    [9, 1],
  ])("a budget that allows %s holds only in a drain", (allowed, inDrain) => {
    const budgets = allowed === null ? [] : budget("web", {}, allowed);
    const setup = fakeSetup([NODES, pods("web", ["b1", "a1", "a1", "a1"]), budgets], ["a1"], how);
    expect(countLowest(setup, setup.cluster.objects.pods)).toBe(how === "drain" ? inDrain : 1);
  });

  test("the copy loses drained pods, and keeps evicted ones unless a spread rule counts them", async () => {
    const { played } = await play(
      [pods("plain", ["a1"]), pods("spread", ["a1"], spreadOver(ZONE, "spread"))],
      how,
    );
    expect([...(played[0]?.stage.states.values() ?? [])]).toEqual(
      how === "drain" ? ["gone", "gone"] : ["terminating"],
    );
  });
});

test("a budget doesn't keep a pod that is starting, and two budgets keep any other", () => {
  const lowest = (...items: Items) => {
    const setup = fakeSetup([NODES, ...items], ["a1"], "drain");
    return countLowest(setup, setup.cluster.objects.pods);
  };
  expect(
    lowest(
      withStatus(pods("web", ["a1"]), { phase: "Pending", conditions: [] }),
      budget("web", {}),
    ),
  ).toBe(0);
  expect(lowest(pods("web", ["a1"]), budget("web", {}, 1), budget("web", {}, 1))).toBe(1);
});

describe("orders", () => {
  test("none is played if no pod is replaced", async () => {
    const { orders, first } = await play([pods("bare", ["a1"], {}, { kind: null })]);
    expect([orders, first.placements.size]).toEqual([[], 0]);
  });

  test.each([
    { nodeSelector: {} },
    { affinity: { nodeAffinity: {} } },
    spreadOver(ZONE, "choosy"),
    mounting("data"),
  ])("one is enough with room, with the hardest pod last: %j", async (spec) => {
    const { orders, trials } = await play([
      volume("data", ZONE, "b"),
      pods("choosy", ["a1"], spec),
      pods("cpu", ["a1"], cpu(1)),
      pods("memory", ["a1"], requesting({ memory: "1Gi" })),
      pods("tiny", ["a1"], { affinity: {} }),
    ]);
    expect([orders, trials.coversAll]).toEqual([["tiny memory cpu choosy"], true]);
  });

  test("each rival is placed first once, and last once, unless the first trial settles it", async () => {
    const { orders, trials, setup } = await play(
      ["x", "y", "z"].map((app) => pods(app, ["a1"], cpu(2))),
    );
    expect(orders).toEqual(["x y z", "z y x", "y x z", "x z y", "x y z"]);
    expect([trials.all.length, trials.coversAll]).toEqual([5, true]);
    expect((await playScenario(setup, () => true)).all).toHaveLength(1);
  });

  test.each([
    [1, 3, 1, true],
    [2, 2, 4, true],
    [9, 1, 10, false],
    [3, 400, 4, false],
  ])("%i workloads of %i pods get %i trials", async (count, length, tried, coversAll) => {
    const homes = Array.from({ length }, () => "a1");
    const { trials } = await play(
      Array.from({ length: count }, (_, at) => pods(`w${at}`, homes, cpu(2))),
    );
    expect([trials.all.length, trials.coversAll]).toEqual([tried, coversAll]);
  });

  test("pending pods go first, and count only if they find a node", async () => {
    const pending = (app: string, size: number) =>
      pods(app, [""], { ...cpu(size), ...spreadOver(ZONE, app) });
    const { orders, first } = await play([
      pods("web", ["a1", "a1"], cpu(2)),
      pending("fits", 3),
      pending("huge", 9),
    ]);
    expect(orders).toEqual(["fits huge web web"]);
    expect(apps(first.placements.keys())).toEqual(["fits", "web", "web"]);
  });
});

test.each([
  ["survives", pods("hook", ["a1", "b1"]), ["web", "hook"], [], []],
  ["comes back", pods("hook", ["a1"]), ["web"], ["web"], []],
  ["comes back in part", pods("hook", ["a1", "a1"], cpu(3)), ["web"], ["web"], []],
  ["finds no node", pods("hook", ["a1"], cpu(5)), ["web"], [], ["web"]],
  ["guards itself", pods("hook", ["a1"]), ["web", "hook"], [], ["web", "hook"]],
])("a webhook that %s", async (_name, hook, guarded, delayed, unadmitted) => {
  const { first } = await play([pods("web", ["a1"]), hook, webhook(...guarded)]);
  expect([apps(first.delayed), apps(first.unadmitted.keys())]).toEqual([delayed, unadmitted]);
  expect(apps(first.placements.keys()).includes("web")).toBe(unadmitted.length === 0);
});

test("preemption is played again with ages, and replaces only the victims that can be", async () => {
  const victims = ["free", "pinned", "guarded"];
  const { first, orders, setup } = await play(
    [
      ...victims.map((app) => pods(app, ["b1"])),
      replicaSet("pinned", { nodeName: "b1" }),
      pods("hook", ["a1"], cpu(5)),
      webhook("guarded"),
    ],
    "lose",
    victims,
  );
  expect(orders).toHaveLength(2);
  expect(apps([...first.victims].filter((pod) => comesBack(setup, first.placements, pod)))).toEqual(
    ["free"],
  );
  expect(apps(first.unadmitted.keys())).toEqual(["guarded"]);
});
