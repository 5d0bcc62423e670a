// Points to what an upgrade changed when the team's own check fails after it. That check is often
// the only test of a queue's worker.

import { listChecks } from "../../../../measure/checkers/method.ts";
import type { Draft } from "../../../../measure/findings/draft.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import { joinTexts } from "../../../../text/lists.ts";
import { messageText, say } from "../../../../text/say.ts";
import { listWatched } from "../workload-facts.ts";
import { listEdits } from "./list-edits.ts";
import { listReleaseSteps } from "./release-steps.ts";

const TEAM_CHECKS: ReadonlySet<string> = new Set(["command", "helm-test"]);
const MAX_SUSPECTS = 2;

/** Returns drafts that only add a cause to the findings of the failed checks. */
export function explainFailedChecks(collected: Collected): readonly Draft[] {
  const step = listReleaseSteps(collected).at(-1);
  if (step?.to !== "new" || step.status !== "done") return [];
  const watched = listWatched(collected);
  // Nearly every release has new images, so those alone single out no workload.
  const suspects = (step.compared?.edited ?? [])
    .filter(
      ({ hasNewCommand, variables, configMaps, mounts }) =>
        hasNewCommand || [variables, configMaps, mounts].flat().length > 0,
    )
    .map(({ workload }) => workload);
  const workers = suspects.filter((name) =>
    watched.some(({ traits, probes }) => traits.name === name && probes.length === 0),
  );
  const edits = (workers.length > 0 ? workers : suspects)
    .slice(0, MAX_SUSPECTS)
    .map((name) => say`${name} (${joinTexts(listEdits(name, step), ";")}){@edits}`);
  if (edits.length === 0) return [];
  const cause = say`Likely cause: the check passed before the release, which changed ${joinTexts(edits, ";")}.`;
  return listChecks(collected)
    .filter(({ assertion, phase }) => TEAM_CHECKS.has(assertion) && phase === "after")
    .filter(({ ok, unclear }) => !ok && unclear !== true)
    .map(({ title }) => ({
      kind: "caveat",
      event: `check ${messageText(title)}`,
      subject: title,
      what: cause,
      cause,
      verdict: null,
    }));
}
