// Gives a verdict and a cause to each database that lost the application's rows in an upgrade or
// rollback.

import type { Collected } from "../../../../measure/fold/collect.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import type { TablesCompared } from "../../core/table-records.ts";
import type { Cause } from "../causes/cause.ts";
import { listReleaseSteps } from "../release/release-steps.ts";
import { describeLoss, describeObstacle, nameChange } from "./table-words.ts";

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
  return tables.flatMap((compared) =>
    compared.losses.flatMap((loss): JudgedLoss | [] => {
      if (loss.kind === "moved") return [];
      const { workload, unchecked } = compared;
      const common = { workload, what: describeLoss(loss, compared) };
      if (loss.mayBeOurs === true)
        return {
          ...common,
          verdict: "inconclusive",
          figure: say`rows of ${loss.database} may be lost`,
          advice: say`Give the old release more rows than the suite's requests write during the change.`,
        };
      if (loss.kind === "unknown")
        return {
          ...common,
          verdict: "inconclusive",
          figure: say`all counted rows of ${loss.database} lost`,
          advice: describeObstacle(unchecked[0]?.kind ?? "timeout").advice,
        };
      const advice = say`Change the release so that it keeps or copies the rows. If this store may lose them, add ${`--set caches=${workload}`}.`;
      const what = explainLoss(compared, collected);
      return {
        ...common,
        verdict: "missed",
        figure: say`all rows of ${loss.database} lost`,
        ...(what !== undefined && { cause: { id: "rows-deleted", what, advice, patch: "" } }),
        advice,
      };
    }),
  );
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
