// Checks that no report contains an impossible statement, for random journals and every shipped
// sample.
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  array,
  assert,
  boolean,
  constantFrom,
  integer,
  option,
  property,
  record,
  tuple,
} from "fast-check";
import { expect, test } from "vitest";
import type { EventBody, RunEvent } from "../../../src/core/records/event.ts";
import { readRunRecord } from "../../../src/evidence/read-run.ts";
import { renderMarkdown, renderSummary } from "../../../src/report/run/document.ts";
import { CHINESE } from "../../../src/text/languages.ts";
import { ENGLISH } from "../../../src/text/say.ts";
import { findImpossible, impossibleText } from "../../support/impossible.ts";
import { printedRun } from "../../support/printed-run.ts";
import {
  all,
  type Behaviour,
  crashRun,
  down,
  heldRequests,
  NOT_SAMPLED,
  row,
  SENTINEL_OK,
} from "../../support/synthetic-run.ts";

const END_MS = 40_000;
const TYPES = ["etcd-write", "etcd-redundancy", "kube-redundancy"] as const;

const moment = integer({ min: 0, max: END_MS });
const span = tuple(moment, integer({ min: 20, max: 12_000 })).map(
  ([fromMs, forMs]) => [fromMs, fromMs + forMs] as const,
);
const trouble = tuple(constantFrom(down, heldRequests, notSampled), span).map(
  ([kind, [fromMs, toMs]]) => kind(fromMs, toMs),
);
const probe = record({
  type: constantFrom(...TYPES),
  everyMs: constantFrom(100, 200),
  endpoints: array(integer({ min: 0, max: 199 }), { minLength: 1, maxLength: 3 }),
  troubles: array(trouble, { maxLength: 3 }),
});
const observed = record({
  what: constantFrom("dataVerified", "redundancyRestored", "normalRestored", "redundancyLost"),
  atMs: moment,
  resolutionMs: integer({ min: 1, max: 3000 }),
});
const sighting = record({
  of: constantFrom("etcd", "scheduler"),
  holder: option(constantFrom("m1", "m2")),
  term: option(integer({ min: 1, max: 9 })),
  atMs: moment,
});
const check = record({ ok: boolean(), tookMs: option(constantFrom(0, 7, 2100)), atMs: moment });
const journal = record({
  probes: array(probe, { maxLength: 3 }),
  observed: array(observed, { maxLength: 6 }),
  sightings: array(sighting, { maxLength: 6 }),
  checks: array(check, { maxLength: 3 }),
  proved: option(boolean()),
  undoVerified: option(boolean()),
  lost: option(constantFrom(0, 3)),
  /**
   * The share of the journal that the runner wrote before it died, and whether another process
   * recovered the run.
   */
  written: option(integer({ min: 1, max: 100 })),
  recovered: boolean(),
  /** The data was also checked during the run, not only at its end. */
  verified: boolean(),
});
type RandomJournal = Parameters<Parameters<typeof journal.map>[0]>[0];

function notSampled(fromMs: number, toMs: number): Behaviour {
  return (dueMs) => (dueMs >= fromMs && dueMs < toMs ? NOT_SAMPLED : 2);
}

/** Endpoints begin out of step with each other, as real ones do. */
function buildRows(
  probes: RandomJournal["probes"],
): NonNullable<Parameters<typeof crashRun>[0]>["rows"] {
  const rows = probes.flatMap(({ type, everyMs, endpoints, troubles }, which) =>
    endpoints.map((offsetMs, at) => ({
      row: {
        probe: `${type}-${which}`,
        type,
        everyMs,
        endpoint: endpoints.length === 1 ? "-" : `m${at + 1}`,
        t0Ms: offsetMs,
      },
      behave: all(...troubles.slice(at % 2)),
    })),
  );
  return rows.map(({ row: over, behave }, index) => ({
    row: row({ ...over, row: index }),
    behave,
  }));
}

function buildEvents(drawn: RandomJournal): readonly RunEvent[] {
  const more: (readonly [number, EventBody])[] = [
    ...drawn.observed.map(
      (data) =>
        [
          data.atMs,
          {
            type: "observed",
            data: { ...data, ok: data.what !== "redundancyLost", detail: "seen" },
          },
        ] as const,
    ),
    // A dead member reports no term; the others may still name it as leader for a while.
    ...drawn.sightings.map((data) => {
      const term = data.holder === "m2" && data.atMs > 10_000 ? null : data.term;
      return [data.atMs, { type: "leader.seen", data: { ...data, term } }] as const;
    }),
    ...drawn.checks.map(
      ({ atMs, ...data }) =>
        [
          atMs,
          {
            type: "assertion.checked",
            data: { ...data, ...CHECK, tookMs: data.ok ? data.tookMs : null },
          },
        ] as const,
    ),
  ];
  const data =
    drawn.lost === null ? null : { ...SENTINEL_OK, lost: drawn.lost, lostMs: 50 * drawn.lost };
  const made = crashRun({
    rows: buildRows(drawn.probes) ?? [],
    proved: drawn.proved,
    undoVerified: drawn.undoVerified,
    data,
    more,
  });
  const whole = made.filter(
    (event) => drawn.verified || event.type !== "observed" || event.data.what !== "dataVerified",
  );
  if (drawn.written === null) return whole;
  const left = whole.slice(0, Math.ceil((whole.length * drawn.written) / 100));
  const atMs = (left.at(-1)?.atMs ?? 0) + 5000;
  const line = { seq: left.length, ts: "2026-01-01T00:01:00.000Z", atMs, prev: "" };
  const back = {
    ...line,
    type: "recover.started",
    data: { by: "ann", reason: "the runner exited before the run finished" },
  } as const;
  return drawn.recovered ? [...left, back] : left;
}

const CHECK = {
  phase: "after",
  step: null,
  assertion: "etcd-healthy",
  title: "etcd is healthy",
  params: {},
  observed: "seen",
  withinMs: 5000,
} as const;

test("no journal gives an impossible report", async () => {
  await assert(
    property(journal, (drawn) => {
      const events = buildEvents(drawn);
      for (const text of [ENGLISH, CHINESE]) {
        const folded = printedRun(events, { head: "", problem: null, language: text });
        expect(findImpossible(folded)).toEqual([]);
        expect(
          impossibleText(
            renderSummary(folded, { verbose: true, color: false, width: 100, language: text }) +
              renderMarkdown(folded, text),
          ),
        ).toEqual([]);
      }
    }),
    { seed: 15, numRuns: 60 },
  );
});

const root = fileURLToPath(new URL("../../../", import.meta.url));
const runs = ["reports/samples", "test/fixtures/recorded"]
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map((name) =>
      join(folder, name),
    ),
  )
  .filter((run) => existsSync(join(root, run, "events.jsonl")));

test.each(runs)("%s contains no impossible statement", (run) => {
  expect(findImpossible(readRunRecord(join(root, run)))).toEqual([]);
});
