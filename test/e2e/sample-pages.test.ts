// Runs the page checks on reports of real runs, in both languages.

import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { drills } from "../../src/drills/index.ts";
import { readRunRecord } from "../../src/evidence/read-run.ts";
import { renderRun } from "../../src/evidence/reports.ts";
import { buildIndex, indexFiles } from "../../src/features/audit/evidence/reports-index.ts";
import { clausesModel } from "../../src/features/audit/report/controls/clauses/model.ts";
import { renderClauses } from "../../src/features/audit/report/controls/clauses/page.ts";
import { renderExercise } from "../../src/features/exercises/evidence/files.ts";
import { listExercises } from "../../src/features/exercises/journal/exercise-journal.ts";
import { renderHtml } from "../../src/report/run/document.ts";
import { CHINESE } from "../../src/text/languages.ts";
import { ENGLISH } from "../../src/text/say.ts";
import { lastFourQuarters } from "../../src/util/period.ts";
import { checkPages, DESK, inChromium } from "../browser/support/pages.ts";
import { SAMPLES } from "../support/sample-runs.ts";

const samples = fileURLToPath(new URL("../fixtures/recorded/", import.meta.url));
const suite = join(samples, "suite");
const [exercise = ""] = listExercises(join(samples, "exercise"));
/**
 * A wide range of runs: short, without an effect, with data loss, and on a real five-node cluster.
 */
const runs = [samples, suite, SAMPLES].flatMap((folder) =>
  readdirSync(folder)
    .filter((name) =>
      /-(leader-crash|nothing-happened|total-loss-restore|etcd-leader-crashed)-/.test(name),
    )
    .map((name) => join(folder, name)),
);
const indexOptions = { asOf: "2026-11-22", drills: [], planned: [] };

const PAGES: Readonly<Record<string, () => string>> = {
  ...Object.fromEntries(
    runs.map((dir) => [`sample ${basename(dir)}`, () => renderHtml(readRunRecord(dir), {})]),
  ),
  ...Object.fromEntries(
    runs.map((dir) => [`chinese ${basename(dir)}`, () => renderRun(dir, "html", CHINESE)]),
  ),
  exercise: () => renderExercise(exercise, "html", ENGLISH),
  "exercise in Chinese": () => renderExercise(exercise, "html", CHINESE),
  index: () => indexFiles(buildIndex(samples, indexOptions))["index.html"],
  clauses: () =>
    renderClauses(
      clausesModel(buildIndex(suite, { asOf: "2026-12-31", drills }), {
        period: lastFourQuarters("2026-12-31"),
      }),
    ),
  "index of a suite": () => indexFiles(buildIndex(suite, indexOptions))["index.html"],
  "index of a suite in Chinese": () =>
    indexFiles(buildIndex(suite, indexOptions), CHINESE)["index.html"],
};

inChromium((tab) => {
  checkPages(PAGES, tab);

  test.each(runs)(
    "%s has no black blocks where its style sheet is dropped, as on Jenkins",
    async (dir) => {
      await using opened = await tab.open(
        tab.put(renderHtml(readRunRecord(dir), {}).replace(/<style>.*<\/style>/s, "")),
        DESK,
      );
      const black =
        "[...document.querySelectorAll('rect, circle, .s-ok, .s-late, .s-failed')].filter((each) => getComputedStyle(each).fill === 'rgb(0, 0, 0)').length";
      expect(await opened.page.evaluate(black)).toBe(0);
    },
  );

  test.each(runs)("%s is at most three screens long while collapsed", async (dir) => {
    await using opened = await tab.open(tab.put(renderHtml(readRunRecord(dir), {})), DESK);
    expect(await opened.page.evaluate("document.documentElement.scrollHeight")).toBeLessThanOrEqual(
      3 * DESK.height,
    );
  });
});
