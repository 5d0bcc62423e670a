// Runs the team's own checks (`helm test`, or the command in `--set check`) after a drill, once the
// application's replicas are back, and journals each result as an assertion.

import type { AssertionChecked, RunEvent } from "../../../core/records/event.ts";
import { recordField } from "../../../core/records/recorded.ts";
import type { ObserveRun, StartedRun } from "../../../runner/run/observer.ts";
import type { RunOptions } from "../../../runner/run-options.ts";
import { resolveSurroundings } from "../../../runner/surroundings.ts";
import { joinWith } from "../../../text/layout.ts";
import { say } from "../../../text/say.ts";
import type { runTeamCheck } from "../checks/run-team-check.ts";
import {
  listTeamChecks,
  type TeamCheck,
  type TeamCheckResult,
  teamCheckName,
} from "../core/team-checks.ts";

declare module "../../../runner/adapters.ts" {
  interface Adapters {
    readonly runTeamCheck?: typeof runTeamCheck;
  }
}

export const observeTeamChecks: ObserveRun = ({ playbook }) => {
  const checks = listTeamChecks(playbook);
  if (checks.length === 0) return undefined;
  let isBack = true;
  return {
    onEvent: (event) => {
      if (showsNoRecovery(event)) isBack = false;
    },
    start: (run) => ({
      afterRecovery: async () => {
        for (const check of checks) {
          const startedMs = run.journal.nowMs();
          const result: TeamCheckResult = isBack
            ? await judgeCheck(check, run)
            : {
                verdict: "inconclusive",
                what: say`it was not run, because the application has not recovered`,
              };
          const data = describeResult(check, result, run.journal.nowMs() - startedMs);
          run.journal.append({ type: "assertion.checked", data });
        }
      },
    }),
  };
};

/** Whether the event says that the application was not back when the run stopped waiting for it. */
export function showsNoRecovery({ type, data }: RunEvent): boolean {
  if (type === "observed") return data.what === "normalRestored" && !data.ok;
  if (type === "down.checked") return data.found.length > 0;
  return type === "workload.settled" && ["crash-looping", "missing"].includes(data.status);
}

async function judgeCheck(
  check: TeamCheck,
  { options, runId, stop }: StartedRun,
): Promise<TeamCheckResult> {
  const { adapters, earlierRuns, target } = options;
  const run = adapters?.runTeamCheck ?? (await import("../checks/run-team-check.ts")).runTeamCheck;
  const result = await run(check, target, resolveSurroundings(options, runId).own, stop.byUser);
  if (result.verdict !== "missed" || !wasFailing(check, earlierRuns)) return result;
  return {
    ...result,
    verdict: "inconclusive",
    what: say`it has been failing since an earlier drill: ${result.what}`,
  };
}

/** Whether the check failed the last time that it had a clear result. */
function wasFailing(check: TeamCheck, earlierRuns: RunOptions["earlierRuns"] = []): boolean {
  const last = earlierRuns
    .flatMap(({ assertions }) => assertions)
    .filter(({ assertion, title }) => assertion === check.id && title === teamCheckName(check))
    .findLast(({ unclear }) => unclear !== true);
  return last?.ok === false;
}

function describeResult(
  check: TeamCheck,
  { verdict, what, details = [] }: TeamCheckResult,
  tookMs: number,
): AssertionChecked {
  return {
    phase: "after",
    step: null,
    assertion: check.id,
    title: teamCheckName(check),
    params: {},
    ok: verdict === "met",
    ...(verdict === "inconclusive" && { unclear: true }),
    ...recordField(
      "observed",
      details.length === 0 ? what : say`${what}: ${joinWith(details, " | ")}`,
    ),
    tookMs: verdict === "met" ? Math.round(tookMs) : null,
    withinMs: check.withinMs,
  };
}
