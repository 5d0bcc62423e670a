// Gives a verdict to the tables that lost the application's rows in an upgrade or rollback, and to
// those that should have been compared and were not.

import type { Collected } from "../../../../measure/fold/collect.ts";
import { sentence } from "../../../../text/layout.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import { acceptTables, describeObstacle } from "../../core/table-obstacles.ts";
import type { DatabaseLoss, TablesCompared, UncheckedTables } from "../../core/table-records.ts";
import type { Cause } from "../causes/cause.ts";
import { listReleaseSteps } from "../release/release-steps.ts";
import { abbreviateCounted, describeLoss, describeUnchecked, nameChange } from "./table-words.ts";

export interface JudgedLoss {
  readonly workload: string;
  readonly verdict: "missed" | "inconclusive";
  readonly what: Text;
  readonly figure: Text;
  readonly cause?: Cause;
  readonly advice: Text;
}

export function judgeLosses(
  tables: readonly TablesCompared[],
  collected: Collected,
): readonly JudgedLoss[] {
  // A release that didn't go through can't pass anyway, and Firedrill doesn't wait for its Jobs.
  const isDone = listReleaseSteps(collected).every(({ status }) => status === "done");
  return tables.flatMap((compared) => [
    ...compared.losses
      .filter(({ kind }) => kind !== "moved")
      .map((loss) => judgeLoss(loss, compared, collected)),
    ...compared.unchecked
      .filter(({ isExempt }) => isDone && isExempt !== true)
      .map((each) => judgeUnchecked(each, compared.workload)),
  ]);
}

function judgeLoss(loss: DatabaseLoss, compared: TablesCompared, collected: Collected): JudgedLoss {
  const { workload } = compared;
  const tables = abbreviateCounted(loss.tables, loss.tableCount, 1);
  const accept = acceptTables(workload, loss.tables);
  const common = { workload, what: describeLoss(loss, compared) };
  if (loss.kind === "unknown")
    return {
      ...common,
      verdict: "inconclusive",
      figure: say`rows of ${tables} may be lost`,
      advice: loss.mayBeOurs
        ? say`Give the old release more rows than the suite's requests write during the change.`
        : say`Check the copy with --set check=COMMAND, and then add ${accept}.`,
    };
  const advice = say`Change the release so that it keeps or copies the rows. If they may go, add ${accept}.`;
  const what = explainLoss(compared, collected);
  return {
    ...common,
    verdict: "missed",
    figure: say`rows of ${tables} lost`,
    ...(what !== undefined && { cause: { id: "rows-deleted", what, advice, patch: "" } }),
    advice,
  };
}

function judgeUnchecked(unchecked: UncheckedTables, workload: string): JudgedLoss {
  const { why, advice } = describeObstacle(unchecked.kind);
  return {
    workload,
    verdict: "inconclusive",
    what: describeUnchecked(unchecked, workload),
    figure: say`tables not compared (${why})`,
    advice: sentence(
      say`${advice}; to drill without that count, add ${acceptTables(workload, unchecked.names)}`,
    ),
  };
}

/** Blames the release's own SQL if the store kept Firedrill's test rows. */
function explainLoss(compared: TablesCompared, collected: Collected): Text | undefined {
  const { workload, to } = compared;
  const hasKeptTestRows = collected.entries.some(
    ({ type, data }) =>
      type === "store.checked" &&
      (data.formerly ?? data.workload) === workload &&
      data.kind === "counted" &&
      data.check.lost === 0,
  );
  if (!hasKeptTestRows) return undefined;
  const jobs = listReleaseSteps(collected)
    .filter((step) => step.to === to)
    .flatMap((step) => step.jobs.map(({ name }) => name));
  return jobs.length > 0
    ? say`Likely cause: a migration in ${abbreviateList(jobs)} removed the rows. It ran during ${nameChange(compared)}, and ${workload} kept Firedrill's test rows.`
    : say`Likely cause: a migration removed the rows when a pod started. No Job ran during ${nameChange(compared)}, and ${workload} kept Firedrill's test rows.`;
}
