import { describe, expect, test } from "vitest";
import { failedRecord, hostileRecord, passedRecord } from "../../../../../test/fixtures/record.ts";
import {
  entry,
  restoredAfter,
  startedAs,
  withObjective,
} from "../../../../../test/support/index-entries.ts";
import { unsafeCharacters } from "../../../../../test/support/markup-check.ts";
import type { RunRecord } from "../../../../core/records/record.ts";
import { messageText, say } from "../../../../text/say.ts";
import { compareRanges } from "./compare-values.ts";
import { diffRuns, type ObjectiveDiff } from "./diff.ts";
import { diffQuarters, type QuarterObjective } from "./diff-quarters.ts";
import { renderQuarterDiff, renderRunDiff } from "./diff-text.ts";

describe("ranges", () => {
  const range = (low: number, high: number) => ({ low, high });

  test.each([
    ["rto", range(1, 2), range(2.1, 3), "worse"],
    ["rto", range(2.1, 3), range(1, 2), "better"],
    ["rto", range(1, 2), range(2, 3), "within"],
    ["rto", range(1, 5), range(2, 3), "within"],
    ["rpo-writes", range(0, 0), range(1, 1), "worse"],
    ["availability", range(0.99, 1), range(0.97, 0.98), "worse"],
    ["availability", range(0.97, 0.98), range(0.99, 1), "better"],
    ["rto", null, range(1, 2), "unknown"],
  ] as const)("%s %o then %o: %s", (kind, a, b, change) => {
    expect(compareRanges(kind, a, b)).toBe(change);
  });
});

describe("two runs", () => {
  const of = (a: RunRecord, b: RunRecord, id = "writes-back"): ObjectiveDiff | undefined =>
    diffRuns(a, b).objectives.find((objective) => objective.id === id);
  const base = passedRecord();

  test("a recovery time is slower, faster or within the resolution", () => {
    expect(of(restoredAfter(base, 1000), restoredAfter(base, 1041))).toMatchObject({
      change: "worse",
      word: say`slower`,
    });
    expect(of(restoredAfter(base, 1000), restoredAfter(base, 1040))).toMatchObject({
      change: "within",
      word: say`within the resolution`,
    });
    expect(of(restoredAfter(base, 1041), restoredAfter(base, 1000))).toMatchObject({
      change: "better",
      word: say`faster`,
    });
  });

  test("lost writes compare exactly, and shares within their sampling resolution", () => {
    expect(of(base, failedRecord(), "nothing-lost")).toMatchObject({
      change: "worse",
      word: say`more lost`,
    });
    const share = (value: number): RunRecord => ({
      ...base,
      objectives: base.objectives.map((each) =>
        each.spec.id === "mostly-up" ? { ...each, measuredValue: value } : each,
      ),
    });
    expect(of(share(0.98), share(0.5), "mostly-up")).toMatchObject({
      change: "worse",
      word: say`lower`,
    });
    expect(of(share(0.98), share(0.980_1), "mostly-up")).toMatchObject({ change: "within" });
  });

  test("a recovery with no observed interruption ranges from zero to its bound", () => {
    const unseen = {
      ...base,
      objectives: base.objectives.map((each) =>
        each.spec.id === "writes-back" ? { ...each, measuredValue: 60 } : each,
      ),
      steps: base.steps.map((step) => ({
        ...step,
        recoveries: step.recoveries.map((each) =>
          each.kind === "serviceRestored"
            ? {
                ...each,
                neverLost: true,
                measured: { valueMs: 40, lowMs: 40, highMs: 60, resolutionMs: 20 },
              }
            : each,
        ),
      })),
    };
    expect(of(base, unseen)?.b).toMatchObject({ low: 0, high: 60 });
    expect(of(base, unseen)?.change).toBe("better");
  });

  test("a different playbook, environment or definition is not comparable, with the reason", () => {
    const playbook = diffRuns(base, startedAs(base, { playbook: { name: "other" } }));
    expect(playbook.notComparable).toEqual([
      say`different playbooks: ${"etcd-leader-crash"} and ${"other"}`,
    ]);
    const place = diffRuns(base, startedAs(base, { target: { disposable: false } }));
    expect(place.notComparable.map((why) => messageText(why))).toEqual([
      "different environments: local, disposable and local, not disposable",
    ]);
    expect(place.objectives.map(({ change }) => change)).toEqual([
      "not-comparable",
      "not-comparable",
      "not-comparable",
    ]);
    const defined = of(base, withObjective(base, "writes-back", { probes: ["etcd-read"] }));
    expect(defined).toMatchObject({
      change: "not-comparable",
      word: say`the objective's definition changed (kind, probes or step)`,
    });
  });

  test("a changed limit is reported and the values are still compared", () => {
    const stricter = withObjective(base, "writes-back", {
      promise: { kind: "rto", limitMs: 1000, of: "serviceRestored" },
    });
    expect(of(base, stricter)).toMatchObject({
      change: "within",
      a: { limit: 5000 },
      b: { limit: 1000 },
    });
  });

  test("an objective that is missing or unmeasured in one run is reported as such", () => {
    const unmeasured = {
      ...base,
      objectives: base.objectives.map((each) => ({ ...each, measuredValue: null })),
    };
    expect(of(base, unmeasured)).toMatchObject({
      change: "unknown",
      word: say`not measured in at least one of the two runs`,
    });
    const fewer = { ...base, objectives: base.objectives.slice(1) };
    expect(of(base, fewer)).toMatchObject({ change: "only-a", b: null });
    expect(of(fewer, base)).toMatchObject({ change: "only-b", a: null });
  });

  test("only changed versions, constants, parameters, plan, probes, rules and tool are listed", () => {
    expect(diffRuns(base, base).differences).toEqual([]);
    const other: RunRecord = {
      ...startedAs(base, {
        parameters: { hold: "21s", new: 1 },
        tool: { name: "firedrill", version: "0.2.0", node: "24.21.0" },
      }),
      facts:
        base.facts === null
          ? null
          : {
              ...base.facts,
              versions: { etcd: "3.6.17" },
              constants: { ...base.facts.constants, "etcd quota": "4 GiB" },
            },
      probes: base.probes.map((each) => ({ ...each, everyMs: 50 })),
    };
    expect(diffRuns(base, other).differences).toEqual([
      { what: "parameter", name: "hold", a: "20s", b: "21s" },
      { what: "parameter", name: "new", a: null, b: "1" },
      ...[...new Set(base.probes.map(({ probe }) => probe))].map(
        (name) => expect.objectContaining({ what: "probe", name }) as unknown,
      ),
      { what: "version", name: "etcd", a: "3.6.16", b: "3.6.17" },
      { what: "version", name: "etcdctl", a: "3.6.16", b: null },
      { what: "constant", name: "etcd quota", a: "2 GiB", b: "4 GiB" },
      { what: "tool", name: "firedrill", a: "0.1.0", b: "0.2.0" },
    ]);
  });

  test("a longer hold is a plan difference, but another victim in the same role is not", () => {
    const withPlan = (holdMs: number, victim: string): RunRecord => ({
      ...base,
      plan:
        base.plan === null
          ? null
          : {
              ...base.plan,
              steps: [
                {
                  id: "s1",
                  name: "Kill",
                  kind: "drill",
                  drill: "etcd-member-crash",
                  with: { member: "leader" },
                  victims: [victim],
                  holdMs,
                  deadlineMs: 1,
                  breaks: [],
                  recovers: [],
                  undo: [],
                  undoes: null,
                  blastRadius: "",
                },
              ],
            },
    });
    expect(diffRuns(withPlan(1000, "m1"), withPlan(1000, "m2")).differences).toEqual([]);
    expect(diffRuns(withPlan(1000, "m1"), withPlan(2000, "m1")).differences).toEqual([
      {
        what: "plan",
        name: "step 1",
        a: 'Kill: etcd-member-crash, {"member":"leader"}, held 1 s, 1 picked',
        b: 'Kill: etcd-member-crash, {"member":"leader"}, held 2 s, 1 picked',
      },
    ]);
  });

  test("the text describes what changed", () => {
    const text = renderRunDiff(diffRuns(base, failedRecord()));
    expect(text).toContain('The outcome changed from "passed" to "failed".');
    expect(text).toMatch(/✗ writes-back +1\.24 s ± 20 ms +20\.9 s ± 20 ms +slower/);
    expect(renderRunDiff(diffRuns(base, base))).toContain(
      "The two runs recorded no other differences.",
    );
  });

  test.each([`\u001b]0;x\u0007\u202e<script>`, "n".repeat(10_000)])(
    "hostile names are inert on a terminal",
    (name) => {
      const text = renderRunDiff(diffRuns({ ...hostileRecord(name), outcome: "failed" }, base));
      expect(unsafeCharacters(text)).toEqual([]);
      expect(Math.max(...text.split("\n").map((line) => line.length))).toBeLessThan(700);
    },
  );
});

describe("two quarters", () => {
  const base = passedRecord();
  const third = [900, 1000, 1100].map((ms, at) =>
    entry(restoredAfter(base, ms), `a${at}`, `2026-0${at + 7}-15T09:00:00.000Z`),
  );
  const fourth = (...values: readonly number[]) =>
    values.map((ms, at) =>
      entry(restoredAfter(base, ms), `b${at}`, `2026-1${at}-15T09:00:00.000Z`),
    );
  const writes = (runs: readonly ReturnType<typeof entry>[]): QuarterObjective | undefined =>
    diffQuarters({ runs, attempts: [] }, "2026Q3", "2026Q4").playbooks[0]?.objectives.find(
      ({ id }) => id === "writes-back",
    );

  test("a quarter is worse only if the ranges don't overlap", () => {
    expect(writes([...third, ...fourth(1141, 1200)])).toMatchObject({
      change: "worse",
      word: say`slower`,
      a: { runs: 3, low: 880, high: 1120 },
    });
    expect(writes([...third, ...fourth(1140, 1200)])).toMatchObject({ change: "within" });
    expect(writes([...third, ...fourth(500)])).toMatchObject({
      change: "better",
      word: say`faster`,
    });
  });

  test("a quarter without a value, and one of another environment, are not compared", () => {
    expect(writes(third)).toMatchObject({ change: "only-a", b: { runs: 0, values: [] } });
    const elsewhere = entry(
      startedAs(base, { target: { disposable: false } }),
      "b9",
      "2026-10-15T09:00:00.000Z",
    );
    expect(writes([...third, elsewhere])).toMatchObject({
      environment: say`${"local"}, disposable`,
      change: "only-a",
    });
  });

  test("attempts without a folder count, and version differences are reported", () => {
    const newer = {
      ...base,
      facts: base.facts === null ? null : { ...base.facts, versions: { etcd: "3.6.17" } },
    };
    const attempt = {
      run: "x",
      playbook: "etcd-leader-crash",
      target: "t",
      operator: "o",
      detail: null,
    };
    const diff = diffQuarters(
      {
        runs: [...third, entry(newer, "b1", "2026-10-15T09:00:00.000Z")],
        attempts: [{ ...attempt, openedAt: "2026-11-01T00:00:00.000Z", outcome: "refused" }],
      },
      "2026Q3",
      "2026Q4",
    );
    expect(diff.playbooks[0]).toMatchObject({ a: { passed: 3 }, b: { passed: 1, refused: 1 } });
    expect(diff.playbooks[0]?.differences).toEqual([
      { what: "version", name: "etcd", a: ["3.6.16"], b: ["3.6.17"] },
      { what: "version", name: "etcdctl", a: ["3.6.16"], b: [] },
    ]);
  });

  test("the text lists a few values or gives the range of many, never an average", () => {
    const text = renderQuarterDiff(
      diffQuarters({ runs: [...third, ...fourth(1200)], attempts: [] }, "2026Q3", "2026Q4"),
    );
    expect(text).toMatch(/✗ writes-back +local, disposable +900 ms, 1 s, 1\.1 s +1\.2 s +slower/);
    const many = Array.from({ length: 5 }, (_each, at) =>
      entry(restoredAfter(base, 1000 + at), `m${at}`, `2026-10-0${at + 1}T09:00:00.000Z`),
    );
    expect(
      renderQuarterDiff(diffQuarters({ runs: many, attempts: [] }, "2026Q3", "2026Q4")),
    ).toContain("1 s to 1 s (5 runs)");
    expect(renderQuarterDiff(diffQuarters({ runs: [], attempts: [] }, "2026Q3", "2026Q4"))).toBe(
      "No drill was attempted in 2026Q3 or 2026Q4.\n",
    );
  });
});
