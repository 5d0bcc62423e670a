import { expect, test } from "vitest";
import { at } from "../../../test/support/judged-run.ts";
import { inEnglish, runWith, type Some, some } from "../../../test/support/run-facts.ts";
import { intent, type Timed } from "../../../test/support/synthetic-run.ts";
import type { Remedy } from "../../core/records/finding.ts";
import type { Invocation } from "../../core/records/invocation.ts";
import type { RunStarted } from "../../core/records/run-started.ts";
import { SHIPPED_PREFIX } from "../../util/files/package-files.ts";
import type { Collected } from "../fold/collect.ts";
import type { Draft } from "./draft.ts";
import { fitNextStep } from "./next-step.ts";

const INVOCATION: Invocation = { command: "run", flags: [], set: {} };
const REAL = { type: "profile", name: "prod", disposable: false, throwAway: false } as const;
const KIND = { type: "kind", name: "t", disposable: true, throwAway: true } as const;
const SHIPPED = { playbook: { file: `${SHIPPED_PREFIX}etcd/leader-crash.yaml` } };
const RERUN = ["firedrill run p.yaml"];
const started = (more: Partial<Invocation>) => ({ invocation: { ...INVOCATION, ...more } });
const matching = (pattern: string | RegExp): unknown => expect.stringMatching(pattern);

function fit(
  draft: Partial<Draft>,
  run: Some<RunStarted> = {},
  facts: Some<Collected> = {},
  events: readonly Timed[] = [],
) {
  const collected = runWith(
    { ...facts, run: { run: "r1", invocation: INVOCATION, ...run } },
    events,
  );
  const step = fitNextStep(some({ kind: "check", verdict: "missed", ...draft }), collected);
  return step && { ...step, text: inEnglish(step.text) };
}

const HOLD: Remedy = { change: "hold", step: "Kill", value: "30s" };

test.each<[Partial<Draft>, RegExp | null, string[]]>([
  [{ verdict: "met", advice: "Do." }, null, []],
  [{ verdict: "met", isPartial: true }, null, []],
  [{ verdict: "met", isPartial: true, advice: "Do.", remedy: HOLD }, /^Do\.$/, []],
  [{ verdict: null }, null, []],
  [{ verdict: null, advice: "Do." }, /^Do\.$/, []],
  [{ verdict: null, advice: "Do.", remedy: HOLD }, /^Do\. Put the line/, RERUN],
  [{ verdict: null, remedy: HOLD }, /heartbeats/, RERUN],
  [{ verdict: "inconclusive", advice: "Do.", remedy: HOLD }, /^The fault ended too soon/, RERUN],
  [{ verdict: "inconclusive" }, /no verdict/, RERUN],
  [{ verdict: "inconclusive", advice: "Do.", remedy: { change: "target" } }, /^Do\.$/, []],
  [{ verdict: "missed" }, /^Fix what/, RERUN],
  [{ kind: "down", advice: "Do." }, /^Do\.$/, RERUN],
])("the next step after %j", (draft, text, commands) => {
  const step = fit(draft);
  expect(step && [step.text, step.commands]).toEqual(text && [matching(text), commands]);
});

test.each<[Some<Collected>, RegExp]>([
  [{ sealed: true, steps: [{}, { undone: { verified: true } }] }, /^Repair the cluster now:$/],
  [{ sealed: false }, /running drill/],
  [{ steps: [{}, { undone: { verified: false } }] }, /made the undo fail/],
])("a broken cluster is recovered (%#)", (facts, text) => {
  const commands = ["firedrill recover r1"];
  expect(fit({ kind: "broken" }, {}, facts)).toEqual({ text: matching(text), commands });
});

test.each<[Partial<Draft>, RegExp]>([
  [{}, /^Fix the cause/],
  [{ advice: "Do." }, /^Do\. Fix the cause/],
])("what stays down on a real cluster is checked, and not drilled again (%#)", (draft, text) => {
  expect(fit({ kind: "down", ...draft }, { target: REAL })).toEqual({
    text: matching(text),
    commands: ["firedrill status profile:prod"],
  });
});

const CHANGE = at(
  1,
  "step.intent",
  intent("s1", "Migrate", { breaks: [some({ op: "change.run" })] }),
);
const OPEN_FAULT = at(2, "step.intent", intent("s2", "Kill"));

test.each<[Partial<Draft>, Timed[], string[] | undefined]>([
  [{ verdict: "missed" }, [CHANGE], []],
  [{ verdict: "inconclusive" }, [CHANGE], []],
  [{ verdict: "met" }, [CHANGE], undefined],
  [{ kind: "broken" }, [CHANGE, OPEN_FAULT], ["firedrill recover r1"]],
])("a team's change is never repeated: %j", (draft, events, commands) => {
  expect(fit(draft, {}, {}, events)?.commands).toEqual(commands);
});

const SIZE: Remedy = { change: "parameter", name: "size", value: "2" };
const LINE: Remedy = { change: "playbook", under: "spec", line: "a: b" };
const HAS_HOLD = { parameters: { hold: "1s" } };

test.each<[string, Remedy, Some<RunStarted>, string, string?]>([
  [
    "a parameter",
    SIZE,
    { parameters: { size: 1 }, ...started({ command: "demo", set: { a: "b" } }) },
    "--set a=b --set size=2 p.yaml",
  ],
  ["a parameter that the playbook lacks", SIZE, {}, "p.yaml"],
  [
    "a flag less",
    { change: "omit", flag: "keep" },
    started({
      flags: [
        ["keep", ""],
        ["web", ""],
      ],
    }),
    "--web p.yaml",
  ],
  [
    "a shipped playbook's hold",
    HOLD,
    { ...SHIPPED, ...HAS_HOLD },
    "--set hold=30s etcd/leader-crash",
  ],
  [
    "a hold that the user set",
    HOLD,
    { ...HAS_HOLD, ...started({ set: { hold: "1s" } }) },
    "--set hold=30s p.yaml",
  ],
  ["a hold in the user's playbook", HOLD, HAS_HOLD, "p.yaml", "hold: 30s"],
  ["a line in the user's playbook", LINE, {}, "p.yaml", "a: b"],
  [
    "a line in a shipped one",
    LINE,
    { ...SHIPPED, ...started({ command: "demo" }) },
    "playbooks/etcd/leader-crash.yaml",
    "a: b",
  ],
])("the remedy is %s", (_name, remedy, run, command, line) => {
  const commands = [`firedrill run ${command}`];
  expect(fit({ remedy }, run)).toEqual({ text: matching(/\w/), commands, line });
});

const REHEARSAL = { ...started({ command: "rehearse-backup" }), parameters: { backup: "b.db" } };
const RUN_ONLY = ["reports", "key", "operator-key", "operator", "lang", "keep", "web", "blind"];
const PLAN = "plan --target profile:prod --out plan.json p.yaml";
const guard = (name: string, ok: boolean) => ({ guard: name, ok }) as Collected["guards"][number];

test.each<[string, Some<RunStarted>, string[], Collected["guards"]?]>([
  ["the demo", started({ command: "demo", flags: [["lang", "en"]] }), ["demo --lang en"]],
  [
    "a rehearsal",
    REHEARSAL,
    ["rehearse-backup b.db"],
    [guard("consent", true), guard("lock", false)],
  ],
  ["one that needs a plan", REHEARSAL, [], [guard("lock", true), guard("consent", false)]],
  ["one without a backup", { ...REHEARSAL, parameters: {} }, []],
  ["kind", { target: KIND }, ["run --target kind p.yaml"]],
  [
    "a named target",
    {
      target: KIND,
      ...started({
        flags: [
          ["keep", ""],
          ["target", "k"],
        ],
      }),
    },
    ["run --keep --target k p.yaml"],
  ],
  ["two sites", { target: KIND, ...started({ flags: [["site", "a"]] }) }, ["run --site a p.yaml"]],
  [
    "a target from a file",
    { target: REAL, ...started({ targetFrom: "t.yaml" }) },
    ["run p.yaml t.yaml"],
  ],
  [
    "a suite's kept cluster",
    { target: { ...REAL, disposable: true }, ...started({ suite: "suite.yaml" }) },
    ["run suite.yaml"],
  ],
  [
    "a disposable cluster",
    { target: { ...REAL, disposable: true } },
    ["run --target profile:prod p.yaml"],
  ],
  [
    "a real cluster",
    { target: REAL, ...started({ flags: RUN_ONLY.map((name) => [name, ""]) }) },
    [PLAN, `run --target profile:prod --${RUN_ONLY.join(" --")} --plan plan.json p.yaml`],
    [guard("lock", true)],
  ],
  [
    "one that needs approval",
    { target: REAL },
    [PLAN, "approve plan.json", "run --target profile:prod --plan plan.json p.yaml"],
    [guard("lock", true), guard("approval", true)],
  ],
])("the commands that repeat a run of %s", (_name, run, commands, guards = []) => {
  expect(fit({}, run, { guards })?.commands).toEqual(commands.map((each) => `firedrill ${each}`));
});

test("a stored run that doesn't say how it was started gets no command", () => {
  expect(fitNextStep(some({ verdict: "missed" }), runWith())?.commands).toEqual([]);
});

test("the advice for a cause comes before that for a team's change", () => {
  const text = (draft: Partial<Draft>) => fit({ advice: "Do.", ...draft }, {}, {}, [CHANGE])?.text;
  expect(text({})).toMatch(/^Check what the change/);
  expect(text({ causedBy: "dns" })).toMatch(/^Do\. Check what the change/);
});
