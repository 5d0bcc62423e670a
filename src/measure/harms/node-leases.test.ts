import { expect, test } from "vitest";
import { mentions } from "../../../test/support/message-values.ts";
import { inEnglish, measureCrash } from "../../../test/support/run-facts.ts";
import type { LeaderGap, LeasesChecked } from "../../core/records/nodes/node-leases.ts";
import { heartbeatCaveats, listLostHeartbeats, listLostLeaders } from "./node-leases.ts";

const [, EVIDENCE] = measureCrash();
const NODES = { count: 2, names: ["n1", "n2"], silentMs: 50_000 };
const checked = (more: Partial<LeasesChecked>) => [
  { step: "s1", watched: 3 },
  { step: "s1", watched: 3, ...more },
];

test.each<[Partial<LeasesChecked["lost"]>, object, RegExp, string]>([
  [{}, {}, /n1 and n2 for 50 s.*writes\.$/, "kubelet's log"],
  [{ untilUndo: true }, { untilUndo: true }, /writes\.$/, "kubelet's log"],
  [{ lasts: true }, { lasts: true }, /still missing/, "kubelet's log"],
  [{ tied: { node: "n1", server: "cp1" } }, {}, /writes\.$/, "cp1"],
])("lost heartbeats with %j are one harm", (more, fields, what, advice) => {
  expect(inEnglish(listLostHeartbeats(checked({ lost: { ...NODES, ...more } }), EVIDENCE))).toEqual(
    [
      {
        kind: "lost-heartbeat",
        subject: "node-leases",
        step: "s1",
        durationMs: 50_000,
        count: 2,
        summary: mentions(advice),
        parts: { what: expect.stringMatching(what), advice: mentions(advice) },
        ...fields,
      },
    ],
  );
});

const gap = (role: LeaderGap["role"], silentMs: number) => ({ role, silentMs });
const OPEN = { ...gap("scheduler", 1), neededHoldMs: 20_000 };

test("lost leaders are one harm, as long as the shortest gap, without those still undecided", () => {
  const leaderless = [gap("scheduler", 40_000), gap("controller-manager", 30_000), OPEN];
  const what = mentions("kube-scheduler and kube-controller-manager", "30 s");
  expect(inEnglish(listLostLeaders(checked({ leaderless }), EVIDENCE))).toEqual([
    {
      kind: "lost-heartbeat",
      leaderless: ["kube-scheduler", "kube-controller-manager"],
      subject: "leader-leases",
      step: "s1",
      durationMs: 30_000,
      count: 2,
      untilUndo: true,
      summary: what,
      parts: { what, advice: mentions("standbys") },
    },
  ]);
});

test("leases are no harm without their fault, nor heartbeats in a stored run", () => {
  const ofOtherStep = checked({ step: "other", lost: NODES, leaderless: [gap("scheduler", 1)] });
  expect(listLostHeartbeats(ofOtherStep, EVIDENCE)).toEqual([]);
  expect(listLostLeaders(ofOtherStep, EVIDENCE)).toEqual([]);
});

const undecided = { ...NODES, neededHoldMs: 45_000 };
const removed = (count: number) => ({
  removed: { ...NODES, count, names: ["a", "b", "c", "d", "e"].slice(0, count) },
});

test.each<[Partial<LeasesChecked>, string[]]>([
  [{ lost: NODES, leaderless: [gap("scheduler", 1)] }, []],
  [{ undecided }, ["n1 and n2 would keep sending heartbeats: hold it for 45 s"]],
  [{ undecided, isUnchecked: true }, []],
  [{ undecided, isDue: true }, []],
  [
    { leaderless: [OPEN, { ...OPEN, neededHoldMs: 9000 }] },
    ["of kube-scheduler would take over: hold it for 20 s"],
  ],
  [removed(3), ["a, b and c stopped"]],
  [removed(5), ["a, b, c and 2 more stopped"]],
])("the caveats of leases with %j", (more, parts) => {
  expect(inEnglish(heartbeatCaveats(checked(more)))).toEqual(parts.map((part) => mentions(part)));
});
