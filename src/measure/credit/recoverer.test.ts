import { expect, test } from "vitest";
import { ALWAYS_UP, objective, probeRows, rto } from "../../../test/support/judged-run.ts";
import { mentions } from "../../../test/support/message-values.ts";
import {
  inEnglish,
  measureCrash,
  runWith,
  type Some,
  some,
} from "../../../test/support/run-facts.ts";
import { all, type Behaviour, down } from "../../../test/support/synthetic-run.ts";
import type { RecoveryKind } from "../../core/fields.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import type { Text } from "../../text/say.ts";
import type { Collected } from "../fold/collect.ts";
import type { Evidence, FaultWindow } from "../recovery.ts";
import type { Intervention } from "./interventions.ts";
import { appendCredit, nameRecoverer } from "./recoverer.ts";

type Result = Some<ObjectiveResult<Text>>;

const measure = (behave: Behaviour, other = "etcd-read") =>
  measureCrash({ rows: probeRows({ "etcd-write": behave, [other]: ALWAYS_UP }) })[1];
/** Writes are back 10 s after the fault. */
const OUTAGE = measure(down(10_000, 20_000));
const OUTAGE_MS = 10_002;
const MET = { spec: rto(60_000), verdict: "met", measuredValue: 1, because: "Seen." } as const;
const by = (who: Intervention["by"], ...times: number[]) => ({
  interventions: times.map((atMs) => ({ by: who, atMs })),
});
const SURVIVE = { goal: "survive", ...by("undo", 18_000) } as const;
const of = (kind: RecoveryKind) => ({ spec: objective({ kind: "rto", of: kind, limitMs: 1 }) });

function name(
  window: Partial<FaultWindow>,
  result: Result = {},
  facts: Some<Collected> = {},
  evidence: Evidence = OUTAGE,
) {
  const windows = evidence.windows.map((each) => ({ ...each, ...window }));
  return appendCredit(
    nameRecoverer(some({ ...MET, ...result }), runWith(facts), { ...evidence, windows }),
  );
}

test.each<[Partial<FaultWindow>, Result, string, string[]]>([
  [{ interventions: [] }, {}, "system", ["by itself"]],
  [by("undo", 18_000), {}, "undo", ["undid the fault after 8 s", "2 s"]],
  [by("procedure", 17_000), {}, "procedure", ["procedure began 7 s", "3 s"]],
  [by("runbook", 12_000, 16_000), {}, "runbook", ["runbook began 6 s", "4 s"]],
  [SURVIVE, of("redundancyRestored"), "undo", ["undid the fault after 8 s"]],
])("who gets the credit (%#)", (window, result, recoveredBy, parts) => {
  expect(inEnglish(name(window, result))).toMatchObject({
    verdict: "met",
    recoveredBy,
    because: mentions("Seen", ...parts),
  });
});

test.each(["dataVerified", "normalRestored"] as const)(
  "%s is a check, and not a repair",
  (kind) => {
    expect(name(SURVIVE, of(kind))).toEqual({ ...MET, ...of(kind), recoveredBy: "undo" });
  },
);

const denied = (repairFromMs: number) => ({ repairs: [{}, { repairFromMs, isDenied: true }] });

test.each<[string, Partial<FaultWindow>, Result, Some<Collected>?, Evidence?]>([
  ["an RPO", {}, { spec: objective({ kind: "rpo-writes", limit: 0 }) }],
  ["no measured time", {}, { measuredValue: null }],
  ["no fault", {}, {}, {}, { ...OUTAGE, windows: [] }],
  ["no recovery", {}, {}, {}, measure(down(10_000, 99_000))],
  ["an unproved fault", { effectProved: false }, {}],
  ["one that ended early", { endedEarly: true }, {}],
  ["a runbook that people rejected", by("runbook", 12_000), {}, denied(12_000)],
])("nobody gets the credit with %s", (_name, window, result, facts, evidence) => {
  expect(name(window, result, facts, evidence)).toEqual({ ...MET, ...result });
});

test("the rejection of another runbook takes no credit away", () => {
  expect(name(by("runbook", 12_000), {}, denied(30_000)).recoveredBy).toBe("runbook");
});

test("a blip during a later runbook leaves the credit with the one that ended the outage", () => {
  const evidence = measure(all(down(12_000, 20_000), down(30_000, 30_100)));
  expect(inEnglish(name(by("runbook", 13_000, 29_000), {}, {}, evidence).because)).toEqual(
    mentions("began 3 s", "7 s"),
  );
});

test.each([
  ["met", "inconclusive"],
  ["missed", "missed"],
] as const)("a service that only the undo brought back turns %s into %s", (verdict, expected) => {
  const result = name(SURVIVE, { verdict, measuredValue: OUTAGE_MS, bounds: { low: 1, high: 2 } });
  expect(result).not.toHaveProperty("bounds");
  expect(inEnglish(result)).toMatchObject({
    verdict: expected,
    measured: "10 s, ended by the undo",
    measuredValue: null,
    because: expect.stringMatching(
      /^Service was down until Firedrill undid the fault; recovered 2 s later \(10 s in all, limit 60 s\)\. The undo began 8 s after/,
    ),
  });
});

const REAL = { target: { disposable: false } };
const planned = (step: object) => ({
  plan: { steps: [{ id: "other" }, { id: "s1", victims: [], nodesDown: ["w1"], ...step }] },
});
const WAITS = planned({ maxHoldMs: 1 });
const hold = (value: string) => ({ change: "hold", step: "Kill the leader", value });
const NOTHING = { change: "nothing" };

test.each<[string, Some<Collected>, object, RegExp, Evidence?]>([
  ["a fixed hold", planned({}), hold("until-recovered"), /killed\. To get a verdict, keep/],
  ["no plan", { run: REAL }, hold("until-recovered"), /keep the fault/],
  ["a fixed hold of a real worker", { ...planned({}), run: REAL }, hold("65s"), /keep the fault/],
  ["a wait that was cut short", WAITS, NOTHING, /A guard or deadline/],
  ["a wait on a real worker", { ...WAITS, run: REAL }, hold("65s"), /On a real cluster/],
  [
    "the same with customers' requests",
    { ...WAITS, run: REAL },
    NOTHING,
    /A guard/,
    measure(down(10_000, 20_000), "http"),
  ],
])("how to hold the fault longer after %s", (_name, facts, remedy, because, evidence) => {
  const result = name(SURVIVE, {}, facts, evidence);
  expect([result.remedy, inEnglish(result.because)]).toEqual([
    remedy,
    expect.stringMatching(because),
  ]);
});

test("a short calm before the undo is no recovery", () => {
  const flicker = measure((ms) =>
    [17_000, 17_300, 17_600].includes(ms) ? { code: "refused" } : 2,
  );
  expect(inEnglish(name(SURVIVE, {}, {}, flicker))).toMatchObject({
    verdict: "inconclusive",
    because: mentions("healthy for only"),
  });
});

test.each<[string, Partial<FaultWindow>, Result, boolean]>([
  ["undone too soon", by("undo", 14_999), {}, true],
  ["held long enough", by("undo", 15_000), {}, false],
  ["never undone", by("procedure", 11_000), {}, false],
  ["not one to survive", { ...by("undo", 11_000), goal: "come-back" }, {}, false],
  ["judged for redundancy", by("undo", 11_000), of("redundancyRestored"), false],
])("no outage was seen in a fault that was %s", (_name, window, result, isVoid) => {
  expect(
    name({ goal: "survive", ...window }, { unseen: true, ...result }, {}, OUTAGE),
  ).toMatchObject(
    isVoid ? { verdict: "inconclusive", remedy: hold("until-recovered") } : { verdict: "met" },
  );
});
