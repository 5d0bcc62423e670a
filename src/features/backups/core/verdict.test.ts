import { describe, expect, test } from "vitest";
import { goodInspection, hoursAgo, tableRows } from "../../../../test/support/inspections.ts";
import { messageText } from "../../../text/say.ts";
import { backupHeadline } from "./headline.ts";
import { type Amount, type BackupInspection, finding, unreadFinding } from "./inspection.ts";
import { type BackupDemands, blockingAnswers, judgeBackup, readVerdict } from "./verdict.ts";

const HOUR_MS = 3_600_000;

function judge(facts: Partial<BackupInspection>, demands: Partial<BackupDemands> = {}) {
  return judgeBackup(goodInspection(facts), {
    subject: "s",
    maxAgeMs: null,
    ignore: [],
    hasKit: false,
    earlier: null,
    ...demands,
  });
}

function outcome(...args: Parameters<typeof judge>): string {
  const verdict = judge(...args);
  const blocking = blockingAnswers(verdict).map(({ question, answer }) => `${question} ${answer}`);
  const isFlagged = verdict.answers.some(({ findings }) =>
    findings.some(({ answer }) => answer === "warning"),
  );
  return blocking.join(", ") || (isFlagged ? "flagged" : "passed");
}

const after = (amounts?: Amount[]) => ({
  earlier: { run: "before", verdict: judge(amounts === undefined ? {} : { amounts }) },
});
const volume = (name: string, count: number, live: number | null = null): Amount => ({
  part: `Volume ${name}`,
  name: "",
  unit: "bytes",
  count,
  live,
});
const objects: Amount = {
  part: "Namespace shop",
  name: "deployments",
  unit: "objects",
  count: 3,
  live: null,
};
const nightly = { name: "nightly", intervalMs: 24 * HOUR_MS, paused: false };

describe("a pass needs positive evidence", () => {
  test("a good backup passes without a kit, and the last question stays unchecked", () => {
    expect(outcome({})).toBe("passed");
    expect(judge({}).answers.map(({ answer }) => answer)).toEqual([
      "yes",
      "yes",
      "yes",
      "yes",
      "unknown",
    ]);
  });

  test.each<[string, Partial<BackupInspection>, string]>([
    ["no finding", { findings: [] }, "right unknown, whole unknown"],
    [
      "only a warning",
      { findings: [finding("right", "warning", "x"), finding("whole", "yes", "x")] },
      "right unknown",
    ],
    ["nothing counted", { amounts: null }, "enough unknown"],
    [
      "a doubt beside a yes",
      { findings: [...goodInspection().findings, finding("whole", "unknown", "x")] },
      "whole unknown",
    ],
    [
      "a no beside doubts",
      { findings: [finding("whole", "yes", "x"), finding("whole", "no", "x")] },
      "whole no",
    ],
  ])("%s", (_, facts, expected) => expect(outcome(facts)).toBe(expected));

  test("a specified kit must be checked for the backup to pass", () =>
    expect(outcome({}, { hasKit: true })).toBe("opens unknown"));
});

test.each<[string, Partial<BackupInspection>, Partial<BackupDemands>, string]>([
  ["seven days without a schedule", { dataAt: hoursAgo(7 * 24) }, {}, "passed"],
  ["nine days without a schedule", { dataAt: hoursAgo(9 * 24) }, {}, "recent no"],
  ["47 h of a nightly schedule", { dataAt: hoursAgo(47), schedule: nightly }, {}, "passed"],
  ["49 h of a nightly schedule", { dataAt: hoursAgo(49), schedule: nightly }, {}, "recent no"],
  [
    "a paused schedule",
    { schedule: { ...nightly, paused: true } },
    { maxAgeMs: 99 * HOUR_MS },
    "recent no",
  ],
  [
    "three days of a daily series",
    { dataAt: hoursAgo(72), seriesAt: [72, 96, 120].map(hoursAgo) },
    {},
    "recent no",
  ],
  [
    "a series thinned out by retention",
    { dataAt: hoursAgo(72), seriesAt: [72, 96, 120, 800, 1500].map(hoursAgo) },
    {},
    "recent no",
  ],
  ["one long gap", { dataAt: hoursAgo(960), seriesAt: [960, 2000].map(hoursAgo) }, {}, "recent no"],
  [
    "several files of one job",
    { seriesAt: [10, 10.001, 10.002, 10.003].map(hoursAgo) },
    {},
    "passed",
  ],
  ["an old backup named exactly", { picked: "named", dataAt: hoursAgo(5000) }, {}, "recent no"],
  [
    "the same with a limit",
    { picked: "named", dataAt: hoursAgo(5000) },
    { maxAgeMs: 24 * HOUR_MS },
    "recent no",
  ],
  [
    "a stated limit above the default",
    { dataAt: hoursAgo(9 * 24) },
    { maxAgeMs: 240 * HOUR_MS },
    "passed",
  ],
  ["no date on the newest", { dataAt: null }, {}, "recent unknown"],
  ["no date on one named exactly", { picked: "named", dataAt: null }, {}, "passed"],
  ["a date next week", { dataAt: hoursAgo(-168) }, {}, "recent unknown"],
])("age: %s", (_, facts, demands, expected) => expect(outcome(facts, demands)).toBe(expected));

test.each<[string, Amount[], Partial<BackupDemands>, string]>([
  ["no tables", [], {}, "enough no"],
  ["schema only", [tableRows("public.orders", 0)], {}, "enough no"],
  [
    "schema only, ignored",
    [tableRows("public.orders", 0)],
    { ignore: ["Database shop"] },
    "enough no",
  ],
  ["objects with only empty volumes", [objects, volume("a", 0)], {}, "enough no"],
  ["the same, ignored", [objects, volume("a", 0)], { ignore: ["Volume a"] }, "passed"],
  ["one of two volumes is empty", [volume("a", 0), volume("b", 9)], {}, "flagged"],
  [
    "it had files last time",
    [volume("a", 0), volume("b", 9)],
    after([volume("a", 5), volume("b", 9)]),
    "enough no",
  ],
  ["its original has files", [volume("a", 0, 5), volume("b", 9)], {}, "enough no"],
  [
    "a table lost all rows",
    [tableRows("public.orders", 1000), tableRows("public.users", 0)],
    after(),
    "enough no",
  ],
  [
    "that table is ignored",
    [tableRows("public.orders", 1000), tableRows("public.users", 0)],
    { ...after(), ignore: ["public.users"] },
    "passed",
  ],
  [
    "a table may be younger than the backup",
    [tableRows("public.orders", 9), tableRows("public.new", 0, { live: 500 })],
    {},
    "flagged",
  ],
  [
    "half of the rows",
    [tableRows("public.orders", 500), tableRows("public.users", 200)],
    after(),
    "flagged",
  ],
  [
    "a few rows less",
    [tableRows("public.orders", 900), tableRows("public.users", 200)],
    after(),
    "passed",
  ],
  ["a table is gone", [tableRows("public.orders", 1000)], after(), "flagged"],
  ["the main table is gone", [tableRows("public.users", 200)], after(), "enough no"],
  [
    "it was renamed",
    [tableRows("public.sales", 1000), tableRows("public.users", 200)],
    after(),
    "flagged",
  ],
  [
    "a database is gone",
    [tableRows("a", 5)],
    after([tableRows("a", 5), tableRows("b", 5, { part: "Database crm" })]),
    "enough no",
  ],
])("contents: %s", (_, amounts, demands, expected) =>
  expect(outcome({ amounts }, demands)).toBe(expected),
);

test("a kind that could not be read is not taken for lost", () => {
  const earlier = after([objects, { ...objects, name: "secrets", count: 500 }]);
  expect(outcome({ amounts: [objects] }, earlier)).toBe("enough no");
  expect(outcome({ amounts: [objects], uncounted: ["secrets"] }, earlier)).toBe("flagged");
});

test("a read that failed passes only if it is ignored by name", () => {
  const findings = [
    ...goodInspection().findings,
    unreadFinding("enough", "Database crm", "x", "y"),
  ];
  expect(outcome({ findings }, { ignore: ["Database shop"] })).toBe("enough unknown");
  expect(outcome({ findings }, { ignore: ["Database crm"] })).toBe("flagged");
});

test("tables beyond the listed ones still count in the total", () => {
  const { contents } = judge({
    amounts: Array.from({ length: 5000 }, (_, index) => tableRows(`t${index}`, 1)),
  });
  expect([contents.length, contents[0]?.count]).toEqual([2001, 5000]);
});

test.each<[Partial<BackupInspection>, Partial<BackupDemands>, string]>([
  [{}, {}, "The backup restores, with 1200 rows. It is 10 h old (limit 8 days)."],
  [
    { amounts: [tableRows("public.orders", 500), tableRows("public.users", 200)], picked: "named" },
    after(),
    "The backup restores, with 700 rows. It is 10 h old (limit 8 days). Warning: public.orders in Database shop has 500 rows; the last rehearsal had 1000 rows.",
  ],
  [
    { dataAt: hoursAgo(21 * 24), schedule: nightly },
    {},
    "The backup is not recent: it is 21 days old by its content (limit 2 days, twice the schedule's interval); check the backup job, or change the limit with --max-age.",
  ],
  [
    {
      findings: [finding("whole", "unknown", "postgis is missing here", "install it")],
      amounts: null,
    },
    {},
    "Could not check that the backup is intact: postgis is missing here; install it. It is 10 h old (limit 8 days).",
  ],
])("the headline includes the backup's age (%#)", (facts, demands, expected) =>
  expect(messageText(backupHeadline(judge(facts, demands)))).toBe(expected),
);

test("a named backup needs no age, but all other evidence", () => {
  expect(outcome({ picked: "named", findings: [] })).toBe("right unknown, whole unknown");
});

test("a warning beside a yes is a yes", () => {
  expect(
    judge({ findings: [finding("right", "warning", "x"), finding("right", "yes", "x")] }).answers[0]
      ?.answer,
  ).toBe("yes");
});

test.each([
  ["etcd", ["opens"]],
  ["k3s", ["opens"]],
  ["dump", []],
] as const)("for %s, a kit would answer %j", (kind, questions) => {
  const findings = judge({ kind, findings: [] }).answers.flatMap((each) => each.findings);
  expect(
    findings.filter(({ cure }) => cure?.includes("--kit")).map(({ question }) => question),
  ).toEqual(questions);
});

test("a verdict is read back from the journal unchanged", () => {
  const { answers: _answers, ...fields } = judge({});
  expect(readVerdict(JSON.parse(JSON.stringify(judge({}))))).toMatchObject(fields);
});

test("a restore that ran out of time fails, without calling the backup damaged", () => {
  const verdict = judge({ findings: [{ ...finding("whole", "no", "timed out"), isLate: true }] });
  expect(messageText(backupHeadline(verdict))).toMatch(/^The backup was not restored in time/);
});

test.each([
  [true, ["read-only"], "yes"],
  [true, [], "no"],
  [false, ["read-only"], "no"],
])("only a read-only finding (%s) can be ignored with %j", (isReadOnly, ignore, answer) => {
  const good = goodInspection();
  const refuted = {
    ...finding("whole", "no", "rejects writes"),
    ...(isReadOnly && { isReadOnly }),
  };
  const demands = { subject: "s", maxAgeMs: null, ignore, hasKit: false, earlier: null };
  const { answers } = judgeBackup({ ...good, findings: [...good.findings, refuted] }, demands);
  expect(answers.find(({ question }) => question === "whole")?.answer).toBe(answer);
});
