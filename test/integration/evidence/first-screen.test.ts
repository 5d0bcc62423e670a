// Every result opens with one screen, and the step that it names leads to a verdict.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { SHIPPED_PLAYBOOKS } from "../../../src/app/playbooks/load-playbooks.ts";
import { parseOptions } from "../../../src/cli/command.ts";
import { help as planHelp } from "../../../src/cli/commands/plan.ts";
import { help as runHelp } from "../../../src/cli/commands/run.ts";
import { createError, errorReason } from "../../../src/core/errors.ts";
import { findLead, type NextStep } from "../../../src/core/records/finding.ts";
import { renderAs } from "../../../src/evidence/reports.ts";
import { drawClocks } from "../../../src/features/live-page/report/clocks.ts";
import { liveRun } from "../../../src/features/live-page/report/run.ts";
import { displayWidth } from "../../../src/report/columns.ts";
import { documentText, inlineText } from "../../../src/report/document/text.ts";
import { chooseNext, openUnrecorded } from "../../../src/report/opening/one-run.ts";
import { followPhases } from "../../../src/report/progress/phases.ts";
import { liveStrips } from "../../../src/report/run/strips.ts";
import { CHINESE } from "../../../src/text/languages.ts";
import { ENGLISH, messageText, say } from "../../../src/text/say.ts";
import {
  type Attempt,
  DISTURBED,
  DOUBTS,
  printFirstScreen,
  RESULTS,
  simulateEvents,
} from "../../simulator/results.ts";
import { chartText } from "../../support/chart-text.ts";
import { printedRun } from "../../support/printed-run.ts";
import { crashRun, down, FAILED, NOT_SAMPLED } from "../../support/synthetic-run.ts";

/** The path of the report, and the empty line above it. */
const REPORT_LINES = 2;

const isExercise = ([name]: readonly [string, unknown]): boolean => name.startsWith("exercise");

// An exercise opens with a page instead of a screen.
test.each(Object.entries(RESULTS).filter(isExercise))("%s", async (_name, show) => {
  const page = printFirstScreen(await show());
  expect(page.split("\n").filter((line) => displayWidth(line) > 80)).toEqual([]);
  expect(page).toMatchSnapshot();
});

test.each(Object.entries(RESULTS).filter((each) => !isExercise(each)))(
  "%s",
  async (_name, show) => {
    const shown = await show();
    const blocks = shown.document.opening.filter((block) => block !== false);
    expect(blocks.map(({ type }) => type).join()).toMatch(
      /^banner(,table){0,2}(,list)?(,action){1,2}$/,
    );
    const sentence = messageText(blocks.find((block) => block.type === "banner")?.sentence ?? "");
    expect(sentence.split(" ").length).toBeLessThanOrEqual(25);

    const screen = printFirstScreen(shown);
    const lines = screen.trimEnd().split("\n");
    const rows = blocks.find((block) => block.type === "table")?.rows.length ?? 0;
    expect(lines.length + REPORT_LINES, screen).toBeLessThanOrEqual(25 + Math.max(0, rows - 10));
    expect(lines.filter((line) => displayWidth(line) > 80)).toEqual([]);
    expect(screen).toMatchSnapshot();
  },
);

async function fold(attempt: Attempt) {
  return printedRun(await simulateEvents(...attempt), { head: "", problem: null });
}

/** Does what a next step says, using only its words. */
function follow({ text, line, commands }: NextStep, [, scenario = {}]: Attempt): Attempt {
  const parsed = commands.map((command) => {
    const [, verb, ...args] = command.split(" ");
    return parseOptions(verb === "plan" ? planHelp : runHelp, args);
  });
  const [first, last] = [parsed[0], parsed.at(-1)];
  expect(first?.list("set")).toEqual(last?.list("set"));
  const { isApproved: _isApproved, ...cluster } = scenario;
  const again = {
    ...cluster,
    set: Object.fromEntries(last?.list("set").map((pair) => pair.split("=")) ?? []),
    ...(last?.on("plan") &&
      last.text("plan") === first?.text("out") && { isApproved: true as const }),
  };
  const name = last?.positionals[0]?.replace(/\.yaml$/, "") ?? "";
  if (line === undefined) return [name, again];

  const copied = /init --from ([\w/-]+)/.exec(text)?.[1];
  const playbook = parse(
    scenario.text ?? readFileSync(join(SHIPPED_PLAYBOOKS, `${copied}.yaml`), "utf8"),
  );
  const { spec } = playbook;
  if (text.includes("spec.objectives")) spec.objectives.push(...parse(line));
  else if (text.includes("spec.guards")) spec.guards = parse(line);
  else if (text.endsWith("into spec.")) Object.assign(spec, parse(line));
  else
    Object.assign(
      spec.method.find((step: { name: string }) => text.includes(`step "${step.name}"`)),
      parse(line),
    );
  return [name, { ...again, text: JSON.stringify(playbook) }];
}

test.each(Object.entries({ ...DOUBTS, ...DISTURBED }))(
  "the next step settles: %s",
  async (name, attempt) => {
    const { outcome, findings } = await fold(attempt);
    expect(["passed", "failed"]).not.toContain(outcome);
    const next = chooseNext(findings, outcome) as NextStep;
    const settled = await fold(follow(next, name in DISTURBED ? [attempt[0]] : attempt));
    expect(["passed", "failed"], settled.verdict).toContain(settled.outcome);
  },
);

test("a log shows the phases, and the time left where it is known", async () => {
  const phases = followPhases();
  const [titles, left] = [[] as string[], new Set<string>()];
  for (const event of await simulateEvents("etcd/leader-crash")) {
    const title = phases.event(event);
    if (title !== null) titles.push(messageText(title).replace(/:.*/, ""));
    left.add(`${titles.at(-1)}: ${messageText(phases.timeLeft() ?? "")}`);
  }
  expect(titles).toEqual(["Start", "Baseline", "Fault", "Recovery", "Undo", "Verification"]);
  expect(left).toContain("Recovery: at least 3 s left");
});

test.each([
  ["an election", down(10_000, 11_570), /^1\.5\d s$/],
  [
    "a blip after it",
    (ms: number) => (ms > 12_200 && ms < 12_330 ? FAILED : down(10_000, 11_570)(ms)),
    /^2\.3\d s$/,
  ],
  [
    "a gap in sampling",
    (ms: number) => (ms > 11_500 && ms < 12_330 ? NOT_SAMPLED : down(10_000, 11_570)(ms)),
    /^2\.3\d s \(1\.\d+ s to 2\.3\d s: samples missing\)$/,
  ],
])("the live view, the live page and the verdict give %s one number", (name, behave, figure) => {
  const [first, ...rest] = crashRun({ behave });
  if (first?.type !== "run.started") throw new Error("no run");
  const live = liveRun(first, ENGLISH);
  for (const event of rest) live.add(event);
  const record = printedRun([first, ...rest], { head: "", problem: null });
  const lead = findLead(record.findings ?? []);
  expect(lead?.figure).toMatch(figure);
  const time = lead?.figure?.replace(/ \(.*/, "");
  expect(messageText(live.probes()[0]?.text ?? "")).toContain(`was down for ${time}`);
  expect(chartText(record)).toContain(
    name === "a blip after it" ? `steady again ${time} after the fault` : `down for ${time}`,
  );
  expect(messageText(drawClocks(live, 30_000).markup)).toContain(`<b>${time}</b>`);
});

test("the strip's axis marks the fault below the first failure", async () => {
  const strips = liveStrips(ENGLISH);
  for (const event of await simulateEvents("etcd/leader-crash")) strips.event(event);
  const lines = strips.lines(100);
  const writes = lines.find((line) => line.startsWith("etcd-write")) ?? "";
  expect(writes).toContain("was down for 1.98 s");
  expect(lines.at(-2)?.indexOf("▲")).toBe(writes.search(/[▒░]/));
});

test("every format has the figure and the next step of a finding", async () => {
  const record = await fold(["etcd/leader-crash", { set: { rto: "1s" } }]);
  const { figure, next } = findLead(record.findings ?? []) ?? {};
  expect(next?.commands).toEqual([
    "firedrill run --target memory:model --set rto=1s etcd/leader-crash",
  ]);
  for (const format of ["html", "md", "github", "json", "junit", "ctrf"]) {
    const [top] = renderAs(record, format)
      .replace(/<\/?span>/g, "")
      .split("<details");
    for (const part of [figure, next?.commands[0]]) expect(top, format).toContain(part);
  }
});

test("the workload with the longest outage comes first", async () => {
  const shown = await RESULTS["twenty workloads"]?.();
  const rows =
    shown?.document.opening.find((block) => block !== false && block.type === "table")?.rows ?? [];
  const seconds = rows.map(([, figure = ""]) =>
    Number(/^[\d.]+(?= s)/.exec(messageText(inlineText(figure)))?.[0] ?? 0),
  );
  expect(new Set(seconds).size).toBeGreaterThan(5);
  expect(seconds).toEqual(seconds.toSorted((a, b) => b - a));
});

test.each([
  [ENGLISH, /REFUSED.*is using this cluster\.\s+Next: Wait for that run/s],
  [CHINESE, /下一步：[^；]*firedrill stop r1/],
])("a refusal without a journal has its advice as the next step", (language, screen) => {
  const locked = createError(
    "LOCKED",
    say`run "${"r1"}" (pid ${"7"}) is using this cluster`,
    say`wait for that run to finish, or end it with: firedrill stop ${"r1"}`,
  );
  const opening = openUnrecorded("refused", errorReason(locked), language);
  expect(documentText({ opening, sections: [] }, { width: 80, color: false, language })).toMatch(
    screen,
  );
});

test("an undo step is still the recovery until its first command", async () => {
  const phases = followPhases();
  const starts = (await simulateEvents("etcd/demo")).filter(
    (event) => messageText(phases.event(event) ?? "") === "Undo",
  );
  expect(new Set(starts.map(({ type }) => type))).toEqual(new Set(["act"]));
});
