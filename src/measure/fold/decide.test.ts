// Tests `decide` on its own, with the features' opinions as its input.
import { expect, test } from "vitest";
import { mentions } from "../../../test/support/message-values.ts";
import { inEnglish, runWith, type Some, some } from "../../../test/support/run-facts.ts";
import type { Verdict } from "../../core/outcome.ts";
import type { Opinion } from "../judges/run-judge.ts";
import type { Collected } from "./collect.ts";
import { busyReasons, type Closing, decide } from "./outcome.ts";

const FAULT = { injectedAtMs: 1, effect: { proved: true } };
const LAPSED = { steps: [{ ...FAULT, timerLapsed: true as const }] };
const RELAY_FAILED = { relayFailures: [{ reason: "gone" }] };
const finds = (verdict: Verdict) => ({ own: () => [{ verdict, text: verdict }] });

function end(opinions: Opinion[], facts: Some<Collected> = {}, more: Some<Closing> = {}) {
  const lists = { harms: [], unmeasured: [], faults: [], customers: [], remarks: [], caveats: [] };
  const closing = {
    ...lists,
    opinions,
    finished: true,
    problem: null,
    lost: { ms: 0, share: 0 },
    ...more,
  };
  return decide(runWith({ steps: [FAULT], ...facts }), [], some(closing));
}

test.each<[string, Opinion, Some<Collected>, string]>([
  ["nothing bad", { methodCheckers: finds("met") }, {}, "passed"],
  ["something broken", { broken: ["down"] }, {}, "failed"],
  [
    "that and a doubt",
    { broken: ["down"], methodCheckers: finds("inconclusive") },
    {},
    "inconclusive",
  ],
  ["a miss", { impactCheckers: finds("missed") }, {}, "failed"],
  ["a miss after a timer fired", { impactCheckers: finds("missed") }, LAPSED, "inconclusive"],
  ["a direct one after that", { directCheckers: finds("missed") }, LAPSED, "failed"],
  [
    "a direct one after a relay failed",
    { directCheckers: finds("missed") },
    RELAY_FAILED,
    "inconclusive",
  ],
])("the outcome of %s", (_name, opinion, facts, outcome) => {
  const leftBroken = "broken" in opinion;
  expect(end([{}, opinion], facts)).toMatchObject({
    outcome,
    leftBroken,
    byGuard: false,
    stopped: [],
  });
});

const REMARKS = { customers: ["customers"], caveats: ["caveat"], remarks: ["remark"] };
const OPINION: Opinion = {
  methodCheckers: finds("met"),
  repairs: ["repaired"],
  failedRepairs: ["unrepaired"],
  listAchievements: () => ["achieved"],
  remarks: ["own remark"],
};
const REMARKED = ["own remark", "customers", "caveat", "remark"];

test("a pass leads with the first judge's repairs, and ends with remarks", () => {
  expect(end([{}, { repairs: [] }, OPINION, { repairs: ["later"] }], {}, REMARKS)).toMatchObject({
    reasons: ["repaired", "achieved", "met", ...REMARKED],
    repairs: ["repaired"],
    caveats: ["caveat"],
    found: null,
    voided: [],
  });
});

test("any other outcome leads with what is broken, then what was seen, missed and doubted", () => {
  const bad: Opinion = {
    broken: ["broken"],
    directCheckers: { own: () => [{ verdict: "missed", text: "direct" }] },
    methodCheckers: finds("inconclusive"),
    impactCheckers: finds("missed"),
  };
  const residue = [{ what: "leaving", harmless: true as const }];
  const ending = end([OPINION, bad], { residue }, REMARKS);
  expect(inEnglish(ending)).toMatchObject({
    reasons: ["broken", "direct", "missed", "inconclusive", ...REMARKED, "met", "Leaving."],
    repairs: ["unrepaired"],
    caveats: [],
  });
  expect(ending.checked.map(({ text }) => text)).toEqual([
    "direct",
    "met",
    "inconclusive",
    "missed",
  ]);
});

test("after a relay has failed, no check or repair is reported", () => {
  const voided = [{ what: mentions("relay") }];
  const ending = end([{ ...OPINION, remarks: [] }], RELAY_FAILED);
  expect(inEnglish(ending)).toMatchObject({
    checked: [],
    repairs: [],
    voided,
    reasons: [mentions("relay")],
  });
});

test("a refusal has no reason but its guard", () => {
  const guards = [{ ok: false, detail: "locked" }];
  expect(inEnglish(end([OPINION], { guards }, REMARKS))).toMatchObject({
    outcome: "refused",
    reasons: [mentions("locked")],
  });
});

const act = (op: "snapshot.verify" | "snapshot.remove", phase: "break" | "undo", ok: boolean) => ({
  op: { op },
  phase,
  ok,
});
const [VERIFIED, SAVED] = [
  act("snapshot.verify", "break", true),
  act("snapshot.remove", "break", true),
];
const checked = (phase: "during" | "after", observed: string) => ({
  phase,
  observed,
  ok: true,
  title: "t",
});

test.each<[Some<Collected["steps"][number]["acts"]>, boolean, string | null, Some<Collected>?]>([
  [[SAVED, act("snapshot.verify", "break", false)], false, null],
  [[VERIFIED], true, null],
  [[SAVED, VERIFIED, act("snapshot.remove", "undo", false)], false, "A snapshot was verified."],
  [
    [VERIFIED, act("snapshot.remove", "undo", true)],
    false,
    "A test snapshot was verified, then deleted.",
  ],
  [
    [VERIFIED],
    false,
    "A snapshot was verified. Checked: b.",
    { assertions: [checked("during", "a"), checked("during", "b"), checked("after", "c")] },
  ],
])(
  "a verified snapshot is the result of a run without a fault (%#)",
  (acts, isFault, found, facts) => {
    const faults = [{ isFault: false }, { isFault }];
    const ending = end([], { steps: [{ ...FAULT, acts }], ...facts }, { faults });
    expect(inEnglish([ending.found, ending.reasons])).toEqual([
      found,
      [found ?? mentions("No objective")],
    ]);
  },
);

test.each<[number, number, Some<Collected>, number]>([
  [0.2, 0, {}, 1],
  [0.19, 0, {}, 0],
  [0.2, 1, {}, 0],
  [0.2, 0, { diedBeforeFinish: true }, 0],
  [0.2, 0, RELAY_FAILED, 0],
])(
  "a busy machine is blamed only if nothing else explains its gaps (%#)",
  (share, lostMs, facts, count) => {
    const run = { collected: runWith(facts), objectives: [{}, { lostMs }], lost: { ms: 1, share } };
    expect(busyReasons(some(run))).toHaveLength(count);
  },
);
