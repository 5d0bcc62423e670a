// Findings about how a run ended: broken, stopped, refused or voided.

import { reword, sentence } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import { splitAdvice } from "../../text/sentences.ts";
import { journalDamageReasons } from "../checkers/ending.ts";
import type { Collected } from "../fold/collect.ts";
import { firstClause } from "../fold/left-broken.ts";
import type { Ending } from "../fold/outcome.ts";
import type { Draft } from "./draft.ts";
import { shippedName } from "./next-step.ts";

export function endingDrafts(ending: Ending, collected: Collected): readonly Draft[] {
  const { outcome, broken, down, stopped, voided } = ending;
  const subject = say`Drill`;
  return [
    ...broken.map(
      (what, index): Draft => ({
        kind: "broken",
        subject: say`Cluster`,
        what,
        verdict: "missed",
        ...(index === 0 && { figure: say`still broken` }),
      }),
    ),
    ...journalDamageReasons(ending).map(
      (what): Draft => ({
        kind: "journal",
        subject: say`Journal`,
        what,
        verdict: "inconclusive",
        advice: say`Restore the journal from a copy, or repeat the drill.`,
      }),
    ),
    ...down.map(
      (what, index): Draft => ({
        kind: "down",
        subject: collected.down?.found[index]?.name ?? subject,
        what,
        figure: say`still down`,
        verdict: collected.down?.isExcused === true ? null : "missed",
      }),
    ),
    ...stopped.map(
      (what, index): Draft => ({
        kind: "ended",
        subject,
        what,
        verdict: "inconclusive",
        ...(outcome === "refused"
          ? settleRefusal(what, index, collected)
          : { advice: adviseAfterStop(ending) }),
      }),
    ),
    ...voided.map(
      (text): Draft => ({
        kind: outcome === "failed" ? "doubt" : "voided",
        subject,
        verdict: "inconclusive",
        ...splitAdvice(text),
      }),
    ),
  ];
}

function adviseAfterStop({ outcome, byGuard }: Ending): Text {
  if (outcome === "error")
    return say`Check the cluster with "firedrill status", and fix that error.`;
  return byGuard
    ? say`Find out in the report why the guard fired, and fix that.`
    : say`This run has no result. Choose a time when it can finish.`;
}

const PLAN_GUARDS = new Set(["consent", "approved plan", "approval"]);
const PERMISSIONS: Readonly<Record<string, string>> = {
  quorum: "allowQuorumLoss",
  dataLoss: "allowDataLoss",
  apiServers: "allowApiOutage",
};

/** A refusal's reasons begin with one for each guard that failed. */
function settleRefusal(what: Text, index: number, { guards, run }: Collected): Partial<Draft> {
  const { guard = "", detail = "" } = guards.filter(({ ok }) => !ok)[index] ?? {};

  if (PLAN_GUARDS.has(guard))
    return {
      ...(guard === "consent" && { what: sentence(firstClause(what)) }),
      advice: say`Nothing was touched. Save a plan, and read it.`,
    };
  if (
    guard === "requires.etcd.members" &&
    run.invocation?.flags.some(([name]) => name === "members") === true
  )
    return { advice: say`Leave out --members.`, remedy: { change: "omit", flag: "members" } };
  if (guard === "environment" && detail.includes("spec.environments")) {
    const allowed = new Set(["disposable", "staging", run.target.environment]);
    return {
      what: sentence(firstClause(what)),
      advice: say`Nothing was touched. Allow this only if you mean to test it.`,
      remedy: {
        change: "playbook",
        under: "spec",
        line: `environments: [${[...allowed].join(", ")}]`,
      },
    };
  }
  const permission = PERMISSIONS[guard];
  // On a real cluster, allowing an outage or a loss must not be the step that is ready to paste.
  if (
    permission !== undefined &&
    detail.includes(permission) &&
    run.target.disposable &&
    shippedName(run) === null
  )
    return {
      what: sentence(reword(what, (words) => words.replace(/(; |；)[^;；]*$/, ""))),
      advice: say`Nothing was touched. Allow this only if you mean to test it.`,
      remedy: { change: "playbook", under: "spec.guards", line: `${permission}: true` },
    };
  return { advice: say`Nothing was touched. Fix what is named above.` };
}
