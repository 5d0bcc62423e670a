import { describe, expect, test } from "vitest";
import {
  failedRecord,
  hostileRecord,
  killedRecord,
  leftBrokenRecord,
  passedRecord,
} from "../../../../../test/fixtures/record.ts";
import {
  entry,
  model,
  startedAs,
  withObjective,
} from "../../../../../test/support/index-entries.ts";
import {
  all,
  type Element,
  parseMarkup,
  textContent,
  unsafeCharacters,
} from "../../../../../test/support/markup-check.ts";
import { CHINESE } from "../../../../text/languages.ts";
import { type IndexAttempt, type IndexEntry, pairAttempts } from "./attempts.ts";
import { indexJson } from "./json.ts";
import type { IndexInput } from "./model.ts";
import { renderMetrics } from "./openmetrics.ts";
import { renderIndex } from "./page.ts";
import { summarizeRecord } from "./summary.ts";

const RUNS: readonly IndexEntry[] = [
  entry(passedRecord(), "r1", "2026-02-01T09:00:00.000Z"),
  entry(passedRecord(), "r2", "2026-05-31T09:00:00.000Z"),
  entry(failedRecord(), "r4", "2026-08-21T09:00:00.000Z"),
];
const REFUSED: IndexAttempt = {
  run: "r3",
  playbook: "etcd-leader-crash",
  target: "orders",
  operator: "ana",
  openedAt: "2026-08-01T09:00:00.000Z",
  outcome: "refused",
  detail: "quorum would be lost",
};

function index(input: Partial<IndexInput>): Element {
  return parseMarkup(renderIndex(model(input)), true);
}

/** Rows of the attempts' table, newest first. */
function attempts(root: Element, caption = "newest first"): readonly string[] {
  const table = all(root, "table").find((each) =>
    textContent(all(each, "caption")[0] as Element).includes(caption),
  );
  return table === undefined ? [] : all(table, "tr").slice(1).map(textContent);
}

describe("attempts", () => {
  test("results are listed newest first, and a refusal apart from them", () => {
    const root = index({ runs: RUNS, attempts: [REFUSED] });
    expect(attempts(root).map((row) => /passed|failed/.exec(row)?.[0])).toEqual([
      "failed",
      "passed",
      "passed",
    ]);
    expect(attempts(root, "These attempts")).toEqual([
      expect.stringMatching(/no readable folder.*quorum would be lost/),
    ]);
    expect(textContent(root)).toMatch(
      /3 drills of 1 playbook: 2 passed, 1 failed\..*Not counted: 1 attempt without a result/,
    );
  });

  const stopped = { outcome: "aborted", aborted: { by: "stop", reason: "" } } as const;
  test.each([
    ["a refusal", { ...passedRecord(), outcome: "refused" }, "r4"],
    ["a killed runner", killedRecord(), "r4"],
    [
      "a killed runner, recovered",
      { ...killedRecord(), complete: true, recoveredLater: true },
      "r4",
    ],
    ["a stop", { ...passedRecord(), ...stopped }, "r4"],
    ["a stop after a missed objective", { ...failedRecord(), ...stopped }, "r9"],
    [
      "a stop by a guard",
      { ...passedRecord(), ...stopped, aborted: { by: "guard", reason: "" } },
      "r9",
    ],
    [
      "a stop by a guard before any fault",
      { ...passedRecord(), ...stopped, aborted: { by: "guard", reason: "" }, steps: [] },
      "r4",
    ],
    ["an inconclusive drill", { ...passedRecord(), outcome: "inconclusive" }, "r9"],
  ] as const)("picks the last result after %s", (_what, record, run) => {
    const runs = [...RUNS, entry(record, "r9", "2026-10-01T09:00:00.000Z")];
    expect(JSON.parse(indexJson(model({ runs })))).toMatchObject({
      playbooks: [{ last: { run: "r9" }, lastResult: { run } }],
    });
    expect(
      /failed2026-08-21.*1 later attempt/.test(attempts(index({ runs }), "All playbooks").join()),
    ).toBe(run === "r4");
    if (run === "r4")
      expect(renderMetrics(model({ runs }))).toMatch(/objective_missed\{.*"writes-back".*\} 1/);
  });

  test("an attempt with a folder is not listed twice", () => {
    expect(attempts(index({ runs: RUNS, attempts: [{ ...REFUSED, run: "r4" }] }))).toHaveLength(3);
  });

  test("unclosed and killed attempts are labelled", () => {
    const killed = entry(killedRecord(), "r9", "2026-10-01T09:00:00.000Z");
    const [first, second] = attempts(
      index({ runs: [killed], attempts: [{ ...REFUSED, outcome: null, detail: null }] }),
      "These attempts",
    );
    expect(first).toContain("the runner died, or is still running");
    expect(second).toContain("unfinished");
  });

  test("the page lists a hundred runs and counts the rest, and index.json has all", () => {
    const runs = Array.from({ length: 130 }, (_each, at) =>
      entry(passedRecord(), `r${at}`, `2026-05-01T09:00:${String(at % 60).padStart(2, "0")}.000Z`),
    );
    const input = { runs };
    expect(attempts(index(input))).toHaveLength(100);
    expect(textContent(index(input))).toContain("See index.json for 30 older runs");
    const json = JSON.parse(indexJson(model(input))) as { readonly attempts: readonly unknown[] };
    expect(json.attempts).toHaveLength(130);
  });

  test("the ledger's lines pair up; an attempt never closed has no outcome", () => {
    const line = { playbook: "p", target: "t", operator: "o", detail: null, outcome: null };
    const paired = pairAttempts([
      { ...line, ts: "1", event: "opened", run: "a" },
      { ...line, ts: "2", event: "opened", run: "b" },
      { ...line, ts: "3", event: "closed", run: "a", outcome: "aborted", detail: "SIGINT" },
    ]);
    expect(
      paired.map((attempt) => [attempt.run, attempt.openedAt, attempt.outcome, attempt.detail]),
    ).toEqual([
      ["a", "1", "aborted", "SIGINT"],
      ["b", "2", null, null],
    ]);
  });
});

describe("due dates", () => {
  const due = (input: Partial<IndexInput>): string =>
    textContent(
      all(index(input), "section").find((each) => each.attributes["id"] === "due") as Element,
    );

  test("a missed drill shows its days overdue", () => {
    const text = due({ runs: RUNS, attempts: [REFUSED] });
    expect(text).toContain("✗ overdue: by 82 days");
    expect(text).toContain("was due by 2026-08-31");
    expect(text).toContain("2026-05-31");
  });

  test("a drill is not overdue until the day after its due date", () => {
    expect(due({ runs: RUNS, asOf: "2026-08-31" })).not.toContain("overdue");
    expect(due({ runs: RUNS, asOf: "2026-09-01" })).toContain("by 1 day");
  });

  test("a playbook that never passed is overdue, unless it has no cadence", () => {
    const failed = failedRecord();
    expect(due({ runs: [entry(failed, "r1", "2026-11-20T09:00:00.000Z")] })).toContain(
      "never passed",
    );
    const free = startedAs(failed, { playbook: { cadence: null } });
    expect(due({ runs: [entry(free, "r1", "2026-11-20T09:00:00.000Z")] })).not.toContain("overdue");
  });

  test("a pass that left something broken doesn't count", () => {
    const broken = { ...passedRecord(), leftBroken: true };
    expect(due({ runs: [entry(broken, "r1", "2026-11-20T09:00:00.000Z")] })).toContain(
      "never passed",
    );
  });

  test("a planned playbook that never ran is listed with its cadence", () => {
    const planned = [
      { name: "never", title: "Never tried", cadence: "weekly" },
      { name: "etcd-leader-crash", title: "x", cadence: "10y" },
    ];
    const text = due({ runs: RUNS, planned });
    expect(text).toContain("Never tried");
    expect(text).toContain("overdue: never run");
    expect(text).toContain("schedule not understood");
  });
});

test("playbooks that need attention come first, and one with a single run has no section", () => {
  const run = (name: string, record: ReturnType<typeof passedRecord>): IndexEntry =>
    entry(startedAs(record, { playbook: { name, title: name } }), name, "2026-11-01T09:00:00.000Z");
  const late = entry(
    startedAs(passedRecord(), { playbook: { name: "c-late", title: "c-late" } }),
    "c",
    "2025-01-01T09:00:00.000Z",
  );
  const runs = [
    run("a-passed", passedRecord()),
    run("b-passed", passedRecord()),
    late,
    run("d-failed", failedRecord()),
    run("e-broken", leftBrokenRecord()),
  ];
  const root = index({ runs });
  const rows = all(all(root, "table")[0] as Element, "tr")
    .slice(1)
    .map(textContent);
  expect(rows.map((row) => /^[a-e]-[a-z]+?(?=[a-e]-)/.exec(row)?.[0])).toEqual([
    "e-broken",
    "d-failed",
    "c-late",
    "a-passed",
    "b-passed",
  ]);
  expect(all(root, "section").map(({ attributes }) => attributes["id"])).toEqual(["due"]);
});

describe("objectives over time", () => {
  test("the chart shows each run's value and the limit, with a text description", () => {
    const svg = all(index({ runs: RUNS, attempts: [REFUSED] }), "svg");
    expect(svg).toHaveLength(3);
    expect(all(svg[0] as Element, "circle")).toHaveLength(3);
    expect(textContent(all(svg[0] as Element, "desc")[0] as Element)).toBe(
      "3 runs: 3 measured, 1 missed the objective; the worst result was 20.9 s (limit 5 s).",
    );
    expect(textContent(all(svg[2] as Element, "desc")[0] as Element)).toContain(
      "worst result was 98.1 % (limit 95 %)",
    );
  });

  test.each([
    ["playbook", startedAs(passedRecord(), { playbook: { sha256: "other" } })],
    ["parameters", startedAs(passedRecord(), { parameters: { hold: "21s" } })],
    ["environment", startedAs(passedRecord(), { target: { disposable: false } })],
    ["environment", startedAs(passedRecord(), { target: { type: "kind" } })],
    ["objective", withObjective(passedRecord(), "writes-back", { probes: ["etcd-read"] })],
  ])("a changed %s breaks the line, and the caption names it", (what, record) => {
    const marks = (root: Element): number =>
      all(all(root, "svg")[0] as Element, "line").filter(
        ({ attributes }) => attributes["class"] === "mark-line",
      ).length;
    expect(marks(index({ runs: RUNS }))).toBe(0);
    const changed = index({
      runs: [...RUNS, entry(record, "r5", "2026-09-01T09:00:00.000Z")],
      attempts: [REFUSED],
    });
    expect(marks(changed)).toBe(1);
    expect(textContent(all(changed, "figcaption")[0] as Element)).toContain(
      `a change of ${what}: runs before and after the line are not comparable`,
    );
  });

  test("a changed limit moves the limit line without breaking the series", () => {
    const stricter = withObjective(passedRecord(), "writes-back", {
      promise: { kind: "rto", limitMs: 1000, of: "serviceRestored" },
    });
    const svg = all(
      index({ runs: [...RUNS, entry(stricter, "r5", "2026-09-01T09:00:00.000Z")] }),
      "svg",
    )[0] as Element;
    const heights = all(svg, "line")
      .filter(({ attributes }) => attributes["class"] === "limit")
      .map(({ attributes }) => attributes["y1"]);
    expect(new Set(heights).size).toBe(2);
    expect(all(svg, "line").some(({ attributes }) => attributes["class"] === "mark-line")).toBe(
      false,
    );
  });

  test("the chart shows the first and last day, and the caption the newest value and limit", () => {
    const svg = all(index({ runs: RUNS, attempts: [REFUSED] }), "svg")[0] as Element;
    const days = all(svg, "text")
      .map(textContent)
      .filter((each) => each.startsWith("2026"));
    expect(days).toEqual(["2026-02-01", "2026-08-21"]);
    const captions = all(index({ runs: RUNS }), "figcaption").map(textContent);
    expect(captions[0]).toContain(
      "writes-back: newest 20.9 s ± 20 ms on 2026-08-21, limit 5 s. Chart: the value of every run",
    );
    expect(captions[1]).toContain("nothing-lost: newest 3 writes on 2026-08-21, limit 0 writes");
  });

  test("the caption uses the newest measured value if the last run has none", () => {
    const unmeasured = {
      ...passedRecord(),
      objectives: passedRecord().objectives.map((each) => ({ ...each, measuredValue: null })),
    };
    const root = index({ runs: [...RUNS, entry(unmeasured, "r5", "2026-09-01T09:00:00.000Z")] });
    expect(textContent(all(root, "figcaption")[0] as Element)).toContain(
      "newest 20.9 s ± 20 ms on 2026-08-21",
    );
    expect(all(all(root, "svg")[0] as Element, "text").map(textContent)).toContain("2026-09-01");
  });

  test("when objectives don't all fit, data loss stays and the others are counted", () => {
    const base = passedRecord();
    const [first, ...others] = base.objectives;
    if (first === undefined) throw new Error("no objective");
    const more = Array.from({ length: 5 }, (_, at) => ({
      ...first,
      spec: { ...first.spec, id: `more-${at}` },
    }));
    const root = index({
      runs: ["r1", "r2"].map((id) =>
        entry({ ...base, objectives: [...more, first, ...others] }, id, "2026-02-01T09:00:00.000Z"),
      ),
    });
    const table = all(root, "table").find((each) =>
      textContent(all(each, "caption")[0] as Element).includes("newest first"),
    ) as Element;
    expect(
      all(all(table, "thead")[0] as Element, "th")
        .map(textContent)
        .slice(2, -1),
    ).toEqual(["more-0", "more-1", "more-2", "nothing-lost"]);
    expect(textContent(root)).toContain(
      "See each run's report for 4 more objectives: more-3, more-4, writes-back, mostly-up.",
    );
    expect(textContent(index({ runs: RUNS }))).not.toContain("more objective");
  });

  test("no chart is drawn for fewer than two values", () => {
    expect(all(index({ runs: RUNS.slice(0, 1) }), "svg")).toHaveLength(0);
  });
});

test("the page names its data source and notes that signatures were not verified", () => {
  expect(textContent(index({ runs: RUNS }))).toMatch(
    /These results were read from each run's run\.json .* To check signatures, run firedrill report verify/,
  );
});

test("a due date never wraps", () => {
  expect(renderIndex(model({ runs: RUNS.slice(0, 2), asOf: "2026-06-01" }))).toContain(
    '<span class="keep">2026-08-31</span><small>quarterly',
  );
});

test("the Chinese page translates cadence, values and promises, and keeps unknown text", () => {
  const base = passedRecord();
  const texts = [
    "not measured",
    "more than 30 s",
    "at least 12 s",
    "no interruption seen (up to 363 ms)",
    "1.35 s (1.07 s to 1.37 s)",
    "else",
  ];
  const runs = texts.map((measured, at) => {
    const objectives = base.objectives.map((each) =>
      each.spec.id === "writes-back" ? { ...each, measured } : each,
    );
    return entry({ ...base, objectives }, `r${at}`, `2026-02-0${at + 1}T09:00:00.000Z`);
  });
  const rows = attempts(parseMarkup(renderIndex(model({ runs }), CHINESE), true), "从新到旧");
  const wanted = [
    "未测得",
    "超过 30 s",
    "至少 12 s",
    "未见中断（上限 363 ms）",
    "1.35 s（1.07 s 至 1.37 s）",
    "else",
  ];
  expect(
    rows.toReversed().map((row, at) => row.replaceAll("\u00a0", " ").includes(wanted[at] ?? "?")),
  ).toEqual(wanted.map(() => true));
  expect(rows[0]?.replaceAll("\u00a0", " ")).toContain("0 次写入");
  const page = textContent(parseMarkup(renderIndex(model({ runs }), CHINESE), true)).replaceAll(
    "\u00a0",
    " ",
  );
  expect(page).toContain("每季度");
  expect(page).toContain("可用性 ≥ 95 %");
  expect(page).not.toMatch(/quarterly|0 writes|availability ≥/);
});

test("the page lists runs left broken and integrity problems", () => {
  const text = textContent(
    index({
      runs: [entry(leftBrokenRecord(), "r9", "2026-08-21T09:00:00.000Z")],
      problems: ["line 3 was removed"],
    }),
  );
  expect(text).toContain("Still broken");
  expect(text).toContain("line 3 was removed");
});

test("open findings are listed with their age, overdue first, and closed ones are hidden", () => {
  const finding = {
    title: "",
    severity: "high",
    owner: "ana",
    ticket: "OPS-1",
    status: "open",
    openedAt: "2026-08-22T10:00:00.000Z",
  };
  const findings = [
    { ...finding, id: "F1", title: "Alert came late", due: null },
    { ...finding, id: "F2", title: "Runbook wrong", due: "2026-09-30" },
    { ...finding, id: "F3", title: "Done with", due: "2026-09-30", status: "fixed" },
  ];
  const root = index({ runs: [{ ...(RUNS[2] as IndexEntry), findings }] });
  const section = all(root, "section").find(
    ({ attributes }) => attributes["id"] === "findings",
  ) as Element;
  const rows = all(section, "tr").slice(1).map(textContent);
  expect(rows).toHaveLength(2);
  expect(rows[0]).toContain("Runbook wrong");
  expect(rows[0]).toContain("✗ overdue by 52 days");
  expect(rows[1]).toContain("91 days");
});

describe("coverage", () => {
  const DRILLS = [
    { id: "etcd-member-crash", title: "Crash an etcd member" },
    { id: "etcd-partition", title: "Cut members off" },
  ];
  const coverage = (input: Partial<IndexInput>): string =>
    textContent(
      all(index({ drills: DRILLS, ...input }), "section").find(
        (each) => each.attributes["id"] === "coverage",
      ) as Element,
    );

  test("lists drills, component kinds and kinds of objectives", () => {
    const text = coverage({ runs: RUNS });
    expect(text).toContain("Drills: 1 of 2 drilled");
    expect(text).toContain("never drilled: Cut members off");
    expect(text).toContain(
      "drilled: etcd members' processes (etcd-member, 3 runs, last 2026-08-21)",
    );
    expect(text).toMatch(/never drilled: .*API servers/);
    expect(text).toMatch(/never measured: .*time until data checked/);
  });

  test("a drill with an unconfirmed effect counts as tried, not drilled", () => {
    const base = passedRecord();
    const record = {
      ...base,
      steps: base.steps.map((step) =>
        step.effect === null ? step : { ...step, effect: { ...step.effect, proved: false } },
      ),
    };
    const text = coverage({ runs: [entry(record, "r1", "2026-02-01T09:00:00.000Z")] });
    expect(text).toContain("tried 1 time, fault never confirmed");
    expect(text).toContain("Components: 0 of 18 drilled");
  });

  test("an objective that never got a value is named", () => {
    const base = passedRecord();
    const record = {
      ...base,
      objectives: base.objectives.map((each) => ({ ...each, measuredValue: null })),
    };
    expect(coverage({ runs: [entry(record, "r1", "2026-02-01T09:00:00.000Z")] })).toContain(
      "etcd-leader-crash: writes-back",
    );
  });
});

test("links stay below the index whatever the folder is called", () => {
  const record = summarizeRecord(passedRecord());
  const link = (dir: string): string | undefined =>
    all(index({ runs: [{ dir, record }] }), "a").find(
      ({ attributes }) => attributes["href"]?.startsWith("#") !== true,
    )?.attributes["href"];
  expect(link("a/r 1#x")).toBe("a/r%201%23x/report.html");
  expect(link("../../etc")).toBe("etc/report.html");
  expect(link("javascript:alert(1)")).toBe("javascript%3Aalert(1)/report.html");
  expect(link("//evil.example")).toBe("evil.example/report.html");
});

test("the page reports that no drill has a result when there are no runs", () => {
  expect(textContent(index({}))).toContain("No drill has a result yet.");
});

describe.each([
  ["tags", `<script>x</script>"'&]]>`],
  ["escapes and direction marks", `\u001b[31m\u202e\u200f\u0007`],
  ["10,000 characters", "n".repeat(10_000)],
])("hostile names: %s", (_what, text) => {
  const record = summarizeRecord({ ...hostileRecord(text), outcome: "failed" });
  const finding = {
    id: text,
    title: text,
    severity: text,
    owner: text,
    due: "2026-01-01",
    ticket: text,
    status: "open",
    openedAt: text,
  };
  const input = {
    runs: [
      { dir: text, record, findings: [finding] },
      { dir: "y", record: { ...record, run: "other" } },
    ],
    attempts: [
      { ...REFUSED, run: text, playbook: text, target: text, operator: text, detail: text },
    ],
    problems: [text],
    drills: [{ id: text, title: text }],
    planned: [{ name: `${text}x`, title: text, cadence: "weekly" }],
  };

  test("are escaped, and the output is reproducible", () => {
    const html = renderIndex(model(input));
    expect(all(parseMarkup(html, true), "script")).toEqual([]);
    expect(unsafeCharacters(html)).toEqual([]);
    expect(html.length).toBeLessThan(200_000);
    expect(renderIndex(model(input))).toBe(html);
  });

  test("round-trip through index.json", () => {
    const json = JSON.parse(indexJson(model(input))) as {
      readonly problems: readonly string[];
      readonly playbooks: readonly object[];
    };
    expect(json.problems).toEqual([text]);
  });
});

test("a malformed record is rejected with a clear message", () => {
  const base = passedRecord();
  expect(() => summarizeRecord({ ...base, outcome: "great" as "passed" })).toThrow(
    '"great" is no outcome',
  );
  expect(() => summarizeRecord({ ...base, startedAt: "yesterday" })).toThrow(
    '"yesterday" is not a valid timestamp',
  );
  expect(() =>
    summarizeRecord(
      withObjective(base, "writes-back", {
        promise: { kind: "rto", limitMs: Number.NaN, of: "serviceRestored" },
      }),
    ),
  ).toThrow('objective "writes-back" promises nothing that is known');
});
