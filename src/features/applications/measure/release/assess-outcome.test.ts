import { expect, test } from "vitest";
import { released, watched } from "../../../../../test/support/application-facts.ts";
import { ALWAYS_UP, act, at, probeRows } from "../../../../../test/support/judged-run.ts";
import { mentions, saying } from "../../../../../test/support/message-values.ts";
import { inEnglish, measureCrash, runWith, some } from "../../../../../test/support/run-facts.ts";
import { down, type Timed } from "../../../../../test/support/synthetic-run.ts";
import { assessReleaseOutcome } from "./assess-outcome.ts";

const effect = (failed: boolean, because = "the hook failed") =>
  at(
    9,
    "effect.checked",
    some({ step: "s1", proved: !failed, because, ...(failed && { failed }) }),
  );
const assess = (...events: readonly Timed[]) => assessReleaseOutcome(runWith({}, events), some({}));
const OTHER_OP = { op: "member.start", member: "m1" } as const;

test("a run without a release has no opinion", () => {
  expect(assess(act(1, OTHER_OP))).toEqual({});
});

test("a release that went through is always noted, and explains only its own effect", () => {
  const collected = runWith({}, [released(1), act(2, OTHER_OP), effect(false)]);
  const { remarks, listDrafts, explainEffect } = assessReleaseOutcome(collected, some({}));
  expect(inEnglish(remarks)).toEqual(saying("The upgrade took 1 s"));
  expect(listDrafts?.([])).toMatchObject([
    { kind: "caveat", verdict: null, isAlwaysShown: true, what: remarks?.[0] },
  ]);
  expect(inEnglish(explainEffect?.(collected.steps[0]?.effect ?? some({})))).toBe(
    "The hook failed.",
  );
  expect(explainEffect?.(some({}))).toBeNull();
});

test.each<[Parameters<typeof released>[1], string, string, string]>([
  [{ status: "stuck" }, "field is immutable", "rollout stuck", "Fix that object"],
  [{ status: "rejected" }, "the hook failed", "rejected", "Fix that object"],
  [{ status: "rejected", isImmutable: true }, "no", "rejected", "Keep that field"],
  [
    { status: "rejected", isImmutable: false },
    "job immutable failed",
    "rejected",
    "Fix that object",
  ],
])("a release with %j, because %j, is a failed step", (changed, because, figure, advice) => {
  const { listDrafts } = assess(released(1, changed), effect(true, because));
  expect(inEnglish(listDrafts?.([]))).toMatchObject([
    { kind: "step", verdict: "missed", figure, advice: mentions(advice) },
  ]);
});

test.each<[string, Timed[], string[]]>([
  [
    "the second change",
    [released(1), released(2, { status: "stuck" }), effect(true)],
    ["caveat", "step"],
  ],
  ["no change", [released(1), effect(true)], ["caveat"]],
  ["no confirmed failure", [released(1, { status: "stuck" }), effect(false)], []],
  ["no checked effect", [released(1, { status: "stuck" })], []],
])("the findings if the failure is that of %s", (_name, events, kinds) => {
  expect(
    assess(...events)
      .listDrafts?.([])
      .map(({ kind }) => kind),
  ).toEqual(kinds);
});

const WEB = watched("web", { probes: ["up", "web"] });
/** It ends at 20 s. */
const rollback = (more: Parameters<typeof released>[1] = {}) =>
  released(19_000, { to: "old", ...more });
const REMOVED = { workloads: { removed: ["web"] } };

test.each<[string, number, Timed[], boolean]>([
  ["in each of its last three seconds", 17_900, [WEB, rollback()], true],
  ["only in its last two", 18_000, [WEB, rollback()], false],
  ["after an upgrade", 0, [WEB, rollback({ to: "new" })], false],
  ["after a stuck rollback", 0, [WEB, rollback({ status: "stuck" })], false],
  ["without being selected", 0, [watched("web", { role: "onlooker" }), rollback()], false],
  [
    "once its probe was retired",
    0,
    [WEB, rollback(), at(9, "probe.retired", some({ probe: "web" }))],
    false,
  ],
  ["once the rollback removed it", 0, [WEB, rollback(REMOVED)], false],
  ["once only the upgrade removed it", 0, [WEB, released(1, REMOVED), rollback()], true],
])("whether a rollback fails if a workload failed %s", (_name, fromMs, more, hasFailed) => {
  const rows = probeRows({ "http web": down(fromMs, 20_000), "http up": ALWAYS_UP });
  const { methodCheckers } = assessReleaseOutcome(...measureCrash({ rows, more }));
  expect(inEnglish(methodCheckers?.["rollback"]?.(some({})))).toMatchObject(
    hasFailed
      ? [{ verdict: "missed", text: mentions("web"), finding: { advice: mentions("schema") } }]
      : [],
  );
});
