import { describe, expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { reports } from "../../../test/support/message-values.ts";
import { intent, journal } from "../../../test/support/synthetic-run.ts";
import { inVirtualTime } from "../../../test/support/virtual-clock.ts";
import type { KubeComponentView } from "../../core/kube/client.ts";
import type { Op } from "../../core/operations/index.ts";
import type { EventBody, RunEvent } from "../../core/records/event.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import type { ClusterView, MemberView } from "../../core/target/view.ts";
import type { Journal } from "../../journal/journal.ts";
import { messageText } from "../../text/say.ts";
import { uncleanedIntents, undoStep } from "./undo.ts";
import { problemMessage, undoProblems as problemsOf } from "./verify-undone.ts";

const undoProblems = (...looked: Parameters<typeof problemsOf>): readonly string[] =>
  problemsOf(...looked).map((problem) => messageText(problemMessage(problem)));

const up: MemberView = {
  name: "m1",
  id: "1",
  clientUrl: "",
  peerUrl: "",
  running: true,
  paused: false,
  pid: 1,
  startTime: "1",
  answers: true,
  learner: false,
  believesLeader: "m1",
  term: 2,
  raftIndex: 1,
  revision: 1,
  dbSizeBytes: 1,
  version: "3.6.0",
  alarms: [],
};
const link = {
  from: "m1",
  to: "m2",
  cut: false,
  delayMs: 0,
  jitterMs: 0,
  rateBytes: 0,
  carriedBytes: 0,
  blocked: 0,
  heldMs: null,
};
const view = (member: Partial<MemberView>, cut = false): ClusterView => ({
  clusterId: "c",
  leader: "m1",
  members: [{ ...up, ...member }],
  links: [{ ...link, cut }],
  kube: null,
});

describe("undo verification", () => {
  const start: readonly Op[] = [{ op: "member.start", member: "m1" }];
  test("a member that runs and answers is back", () =>
    expect(undoProblems(start, view({}), [])).toEqual([]));
  test.each([
    ["down", { running: false, answers: false }],
    ["paused", { paused: true, answers: false }],
    ["not answering", { answers: false }],
  ] as const)("a member that is %s is not back", (word, state) =>
    expect(undoProblems(start, view(state), [])).toEqual([`member m1 is ${word}`]),
  );
  test("the last of several operations on a member counts", () =>
    expect(
      undoProblems(
        [...start, { op: "member.stop", member: "m1", how: "term" }],
        view({ running: false, answers: false }),
        [],
      ),
    ).toEqual([]));
  test("a link that is still cut is reported", () => {
    const heal: readonly Op[] = [
      {
        op: "links.set",
        links: [{ from: "m1", to: "m2", cut: false, delayMs: 0, jitterMs: 0, rateBytes: 0 }],
      },
    ];
    expect(undoProblems(heal, view({}, true), [])).toEqual([reports("link", "m1→m2")]);
    expect(undoProblems(heal, view({}), [])).toEqual([]);
  });
  test("data that is still set aside is reported", () => {
    const back: readonly Op[] = [{ op: "data.bringBack", member: "m1", tag: "fd-a-1" }];
    const problems = (member: string, tag: string) =>
      undoProblems(back, view({}), [
        { kind: "data-aside", what: `data of ${member} set aside as ${tag}`, member, tag, fix: [] },
      ]);
    expect(problems("m1", "fd-a-1")).toEqual([reports("m1", "not been restored")]);
    expect(problems("m1", "fd-a-10")).toEqual([]);
    expect(problems("m10", "fd-a-1")).toEqual([]);
  });
  test("an alarm that is still raised is reported", () =>
    expect(
      undoProblems([{ op: "etcd.disarm", alarm: "NOSPACE" }], view({ alarms: ["NOSPACE"] }), []),
    ).toEqual(["alarm NOSPACE is still raised"]));
});

describe("processes of the Kubernetes layer", () => {
  const server: KubeComponentView = {
    name: "apiserver-1",
    role: "apiserver",
    running: true,
    paused: false,
    pid: 1,
    startTime: "1",
    restarts: 0,
    url: "",
    ready: true,
    etcd: ["m1"],
    nodes: [],
  };
  const seen = (
    over: Partial<KubeComponentView>,
    member: Partial<MemberView> = {},
  ): ClusterView => ({
    ...view(member),
    kube: { components: [{ ...server, ...over }], leases: [] },
  });
  const start: readonly Op[] = [{ op: "component.start", component: "apiserver-1" }];
  test("a ready component counts as restored", () =>
    expect(undoProblems(start, seen({}), [])).toEqual([]));
  test.each([
    ["down", { running: false }],
    ["paused", { paused: true }],
    ["not ready", { ready: false }],
  ] as const)("a component that is %s is not restored", (word, state) =>
    expect(undoProblems(start, seen(state), [])).toEqual([`apiserver-1 is ${word}`]),
  );
  test("an unready component is accepted while its etcd is down, which another step repairs", () =>
    expect(undoProblems(start, seen({ ready: false }, { answers: false }), [])).toEqual([]));
  test("a remaining cordon or scaling mark is reported", () => {
    const uncordon: Op = { op: "kube.cordon", node: "node-1", unschedulable: false, tag: "fd-a-1" };
    const back: Op = {
      op: "kube.scale",
      resource: "deployments",
      namespace: "kube-system",
      name: "coredns",
      replicas: 2,
      tag: null,
    };
    expect(undoProblems([uncordon, back], seen({}), [])).toEqual([]);
    expect(
      undoProblems([uncordon, back], seen({}), [
        { kind: "dead-man", what: "", fix: [uncordon, back] },
      ]),
    ).toEqual([]);
    expect(
      undoProblems([uncordon], seen({}), [{ kind: "node-cordoned", what: "", fix: [uncordon] }]),
    ).toEqual(["node node-1 is still cordoned"]);
    expect(undoProblems([back], seen({}), [{ kind: "scaled", what: "", fix: [back] }])).toEqual([
      "workload kube-system/coredns has not been scaled back up",
    ]);
  });
});

describe("open intents in a journal", () => {
  const events = (
    ...bodies: readonly Parameters<typeof journal>[0][number][1][]
  ): readonly RunEvent[] =>
    journal(
      bodies.map((body, at) => [at, body]),
      false,
    );
  const one = { type: "step.intent", data: intent("s1", "one") } as const;
  const two = {
    type: "step.intent",
    data: intent("s2", "two", { cleanup: [{ op: "snapshot.remove", file: "/f" }] }),
  } as const;

  test("an intent alone opens a step, and the latest comes first", () =>
    expect(openIntents(events(one, two)).map(({ step }) => step)).toEqual(["s2", "s1"]));
  test("a verified undo closes an intent, and an unverified one does not", () => {
    const undone = (verified: boolean) =>
      ({
        type: "step.undone",
        data: { step: "s1", verified, because: "", startedAtMs: 0 },
      }) as const;
    expect(openIntents(events(one, undone(true)))).toEqual([]);
    expect(openIntents(events(one, undone(false))).map(({ step }) => step)).toEqual(["s1"]);
  });
  test("a settled step needs its cleanup, until it is cleaned", () => {
    const settled = { type: "step.settled", data: { step: "s2" } } as const;
    expect(openIntents(events(two, settled))).toEqual([]);
    expect(uncleanedIntents(events(two, settled)).map(({ step }) => step)).toEqual(["s2"]);
    expect(
      uncleanedIntents(events(two, settled, { type: "step.cleaned", data: { step: "s2" } })),
    ).toEqual([]);
  });
});

test("an undo gets its drill's time limit or three minutes, with a timer armed beyond that", async () => {
  const armed: number[] = [];
  const target = {
    ...memoryTarget(),
    armUndoTimer: async ({ afterMs }: { readonly afterMs: number }) => void armed.push(afterMs),
  };
  const context = {
    target,
    journal: { append: () => undefined, nowMs: () => 0 } as unknown as Journal,
  };
  const recorded = intent("s1", "x", { undo: [] });
  await inVirtualTime(() => undoStep(context, "run", recorded));
  await inVirtualTime(() => undoStep(context, "run", { ...recorded, undoWithinMs: 400_000 }));
  expect(armed).toEqual([240_000, 460_000]);
});

test("a timer that can't be re-armed takes none of the undo's time", async () => {
  const armUndoTimer = async (_timer: unknown, signal: AbortSignal): Promise<void> =>
    new Promise((_resolve, reject) =>
      signal.addEventListener("abort", () => reject(new Error("no answer"))),
    );
  const context = {
    target: { ...memoryTarget(), armUndoTimer },
    journal: { append: () => undefined, nowMs: () => 0 } as unknown as Journal,
  };
  const undone = inVirtualTime(() => undoStep(context, "run", intent("s1", "x", { undo: [] })));
  expect(await undone).toMatchObject({ verified: true });
});

test("a firing timer is waited for before it is re-armed, and the firing is journaled", async () => {
  const states = ["firing", "firing", "fired"] as const;
  let polls = 0;
  const id = "run/s1";
  const target = {
    ...memoryTarget(),
    undoTimers: async () => [
      { id, afterMs: 1, ops: [], state: states[polls++] ?? "fired", detail: "m1: done" },
    ],
    armUndoTimer: async () => expect(polls).toBe(states.length),
  };
  const lines: EventBody[] = [];
  const context = {
    target,
    journal: {
      append: (body: EventBody) => void lines.push(body),
      nowMs: () => 0,
    } as unknown as Journal,
  };
  await inVirtualTime(() => undoStep(context, "run", intent("s1", "x", { undo: [] })));
  expect(lines).toMatchObject([
    {
      type: "note",
      data: { text: expect.stringMatching(/"x" fired on the target .*m1: done/) as string },
    },
    { type: "step.undone", data: { verified: true } },
    { type: "deadman.disarmed", data: { id, hadFired: true } },
  ]);
});
