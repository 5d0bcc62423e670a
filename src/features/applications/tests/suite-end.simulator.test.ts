// The end of a failed suite fits a screen, leads with the worst, and says each cause once.
import { beforeAll, describe, expect, test } from "vitest";
import { printSuite, simulateSuite } from "../../../../test/simulator/application-suite.ts";
import { addCart } from "../../../../test/simulator/model/objects.ts";
import type { RunDone } from "../../../app/run/run-many.ts";
import type { Finding } from "../../../core/records/finding.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { displayWidth } from "../../../report/columns.ts";
import { CHINESE } from "../../../text/languages.ts";
import type { CauseId } from "../core/records.ts";

const HANG = "demo/web kept failing for 98 s after demo/store came back.";

const listLines = (text: string) => text.trimEnd().split("\n");
const flatten = (text: string) => text.replace(/\s+/g, " ");
const count = (text: string, part: string) => flatten(text).split(part).length - 1;
/** Without the short result of the last drill. */
const cutSummary = (end: string) => end.slice(end.search(/^. (failed|passed|Still broken)/m));
const readHeadline = (end: string) => flatten(cutSummary(end).split("\n\n")[0] ?? "");
const readRow = (end: string, name: string) =>
  flatten(listLines(end).find((line) => line.startsWith(`  demo/${name}  `)) ?? "").trim();

function edit(
  done: readonly RunDone[],
  change: (record: RunRecord, index: number) => Partial<RunRecord>,
): readonly RunDone[] {
  return done.map((each, index) => {
    const shown = each.shown && { ...each.shown, ...change(each.shown, index) };
    return { ...each, shown, outcome: shown?.outcome ?? each.outcome };
  });
}

function finding(kind: Finding["kind"], verdict: Finding["verdict"], what: string): Finding {
  return { kind, verdict, what, subject: "x", figure: null, limit: null, cause: null, next: null };
}

describe("five workloads, one of which hangs after its store is drained", () => {
  let inLanguage: Awaited<ReturnType<typeof simulateSuite>>;
  let done: readonly RunDone[];
  beforeAll(async () => {
    inLanguage = await simulateSuite({ atLast: { reconnectMs: 98_000 } });
    done = inLanguage();
  });

  test("the end has at most 40 lines of 80 columns, in both languages", async () => {
    const chinese = await printSuite(inLanguage(CHINESE), { language: CHINESE });
    for (const { end } of [await printSuite(done), chinese]) {
      expect(listLines(end).length, end).toBeLessThanOrEqual(40);
      expect(listLines(end).filter((line) => displayWidth(line) > 80)).toEqual([]);
    }
  });

  test("the hang leads, and each workload has its worst result", async () => {
    const { end } = await printSuite(done);
    expect(readHeadline(end)).toContain(
      `0 of 4 drills passed; 4 failed. application/worker-drain: ${HANG}`,
    );
    expect(["web", "store", "cart", "worker", "catalog"].map((name) => readRow(end, name))).toEqual(
      [
        expect.stringMatching(/✗ \d+ requests failed, until 98 s .* worker-drain$/),
        expect.stringMatching(/✗ [\d.]+ s, ended by the undo worker-loss$/),
        expect.stringMatching(/✗ \d+ requests failed rolling-restart$/),
        expect.stringMatching(/○ 1 of 1 ready/),
        expect.stringMatching(/✓ [\d.]+ s worker-loss$/),
      ],
    );
    expect(flatten(end)).toContain("Next: Give the connections of demo/web a short timeout");
    expect(end).toMatch(/with the changes to make, is in reports\/\n\n4 playbooks: 4 failed\n$/);
  });

  test("the order of the runs changes neither the headline nor a failed workload's row", async () => {
    const [one, other] = [await printSuite(done), await printSuite(done.toReversed())];
    const read = ({ end }: typeof one) => [
      readHeadline(end),
      readRow(end, "web"),
      readRow(end, "store"),
    ];
    expect(read(other)).toEqual(read(one));
  });

  test("each cause and footnote is printed once, and each run gets a short result", async () => {
    const { all } = await printSuite(done);
    for (const part of [
      "has one replica",
      "slow to reconnect",
      "stops all old",
      "replicas only",
      "Next:",
    ])
      expect(count(all, part), part).toBe(1);
    expect(count(all, "Report: ")).toBe(done.length);
    expect(all).not.toContain("apiVersion");
  });

  test("--verbose keeps the detail, and the job's summary tells the same story", async () => {
    const { all, summary } = await printSuite(done, { verbose: true });
    expect(count(all, "Next:")).toBe(done.length + 1);
    expect(all).toContain("apiVersion");
    const [top = ""] = summary.replaceAll("\\", "").split("<details");
    for (const part of [HANG, "Worst result", "has one replica", "Next:"])
      expect(count(top, part), part).toBe(1);
  });

  test("a blind drill's result waits for the end", async () => {
    expect(count((await printSuite(done, { blind: true })).end, "Report: ")).toBe(done.length);
  });

  test("a broken cluster comes first", async () => {
    const broken = finding("broken", "missed", "Node w-1 is still cut off.");
    const { end } = await printSuite(
      edit(done, ({ findings }, index) => (index === 1 ? { findings: [broken, ...findings] } : {})),
    );
    expect(readHeadline(end)).toContain(broken.what);
    expect(readRow(end, "web")).toContain("until 98 s");
  });

  test("causes make room, but doubts, losses and what was not checked never do", async () => {
    const kept = [finding("doubt", "inconclusive", "A doubt."), finding("loss", null, "A loss.")];
    const { end } = await printSuite(
      edit(done, ({ findings, workloads = [] }, index) => ({
        findings: [...findings, ...(index === 0 ? kept : [])],
        notChecked: [{ kind: "data", names: ["demo/store"] }],
        workloads: workloads.map((each) => ({
          ...each,
          causes: [
            ...each.causes,
            {
              id: `${each.name} ${index}` as CauseId,
              text: `Cause ${index} of ${each.name}.`,
              patch: "",
            },
          ],
        })),
      })),
    );
    expect(listLines(end).length, end).toBeLessThanOrEqual(40);
    for (const part of [
      "A doubt.",
      "A loss.",
      "Not checked: the data of demo/store",
      "No verdict on demo/worker",
      "more notes",
    ])
      expect(flatten(end)).toContain(part);
  });
});

test("a dependant that never comes back is worse than any count of failed requests", async () => {
  const drills = ["rolling-restart", "pod-crash"] as const;
  const inLanguage = await simulateSuite({
    drills,
    set: { workloads: "store,cart" },
    atLast: { without: "never-reconnects" },
  });
  const { end } = await printSuite(inLanguage());
  expect(readHeadline(end)).toMatch(
    /demo\/web was still failing [\d.]+ s after demo\/store came back/,
  );
  expect(readRow(end, "web")).toMatch(/✗ still down .* pod-crash$/);
});

test("ten more workloads add a line each, and share their cause", async () => {
  const inLanguage = await simulateSuite({
    drills: ["rolling-restart", "pod-crash"],
    prepare: (cluster) => {
      for (let n = 0; n < 10; n++) addCart(cluster, "deployments", `till-${n}`);
    },
  });
  const { end } = await printSuite(inLanguage());
  expect(listLines(end).length, end).toBeLessThanOrEqual(50);
  expect(count(end, "has one replica")).toBe(1);
  expect(flatten(end)).toMatch(
    /has one replica\..* Same cause in (demo\/[\w-]+,? ){5}and 5 more\./,
  );
});
