// Compares the runs that a command has just made, and saves the comparison beside their reports.
import { join } from "node:path";
import { emit, type Io } from "../../../app/io.ts";
import type { RunDone } from "../../../app/run/run-many.ts";
import { errorText } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { ENGLISH, type Language, messageJson, say } from "../../../text/say.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { type Comparison, withDisplayNames } from "../report/comparison.ts";
import type { Gate, GateResult } from "./compare.ts";

export interface SavedComparison extends GateResult {
  /** Path of the page; null if none was written. */
  readonly page: string | null;
}

interface Output {
  readonly reportsDir: string;
  readonly language: Language;
}

/** Other users may read reports. */
const REPORT_MODE = 0o644;

/**
 * Compares and saves. Null after an interruption. A retried run counts too, with whatever it
 * measured.
 */
export async function gateRuns(
  io: Io,
  done: readonly RunDone[],
  gate: Gate,
  output: Output,
): Promise<SavedComparison | null> {
  if (io.interrupted.aborted || done.some(({ exitCode }) => exitCode === EXIT.interrupted))
    return null;
  const [{ compareWithBaseline }, { toGateRun }] = await Promise.all([
    import("./compare.ts"),
    import("../report/gate-run.ts"),
  ]);
  // An upgrade can't be repeated, so it would turn every verdict into "too few runs".
  const repeatable = done.filter(({ isOnce }) => isOnce !== true);
  if (repeatable.length === 0)
    emit(io, {
      type: "warning",
      text: say`an upgrade runs only once, so it cannot be compared: add another drill, or leave out --compare`,
    });
  const runs = repeatable.flatMap(({ record }) => (record === null ? [] : [toGateRun(record)]));
  const result = await compareWithBaseline(io, runs, gate);
  try {
    return { ...result, page: await saveComparison(result.comparison, output) };
  } catch (error) {
    emit(io, { type: "warning", text: say`cannot write the comparison: ${errorText(error)}` });
    return { ...result, page: null };
  }
}

async function saveComparison(
  comparison: Comparison,
  { reportsDir, language }: Output,
): Promise<string> {
  const { newRunId } = await import("../../../runner/run-playbook.ts");
  const dir = join(reportsDir, newRunId("comparison"));
  writeFileAtomic(join(dir, "comparison.json"), `${messageJson(comparison, 1)}\n`, REPORT_MODE);
  const english = await writeComparisonPage(join(dir, "comparison.html"), comparison, ENGLISH);
  return language.lang === "en"
    ? english
    : writeComparisonPage(join(dir, `comparison.${language.lang}.html`), comparison, language);
}

/** Returns `file`. */
export async function writeComparisonPage(
  file: string,
  comparison: Comparison,
  language: Language,
): Promise<string> {
  const { renderComparisonHtml } = await import("../report/document.ts");
  writeFileAtomic(file, renderComparisonHtml(withDisplayNames(comparison), language), REPORT_MODE);
  return file;
}
