// Resolves a playbook against the live cluster, for a run on a later day.

import { errorAndAdvice, FiredrillError } from "../../core/errors.ts";
import type { ResolvedDrill } from "../../core/planning/resolved-drill.ts";
import type { Playbook } from "../../core/playbook.ts";
import type { TargetFacts } from "../../core/target/target.ts";
import type { Text } from "../../text/say.ts";
import type { GuardFinding } from "../guards/finding.ts";
import { findDangers } from "../guards/guards.ts";
import { STEADY_STATE } from "../guards/steady-state.ts";
import { type PreviewRequest, previewRun } from "./preview.ts";

/**
 * These guards check current conditions, not the drill, so they may pass on the day of the
 * run.
 */
const MOMENTARY: ReadonlySet<string> = new Set([
  "freeze",
  "credentials",
  "changes under way",
  "etcd members",
  "etcd links",
  "etcd peer certificates",
  "clocks",
  STEADY_STATE,
]);

export interface Resolved {
  /** Null where it can't run on this cluster. */
  readonly drill: ResolvedDrill | null;
  readonly reasons: readonly Text[];
  /** Guards that would refuse it right now. */
  readonly notNow: readonly GuardFinding[];
}

export async function resolveDrill(
  request: PreviewRequest,
  facts: TargetFacts,
  signal: AbortSignal,
): Promise<Resolved> {
  const { playbook, registry } = request;
  try {
    const { plan, findings, view } = await previewRun(request, facts, signal);
    const refusals = findings.filter(({ ok }) => !ok);
    const notNow = refusals.filter(({ guard }) => MOMENTARY.has(guard));
    const reasons = refusals
      .filter(({ guard }) => !MOMENTARY.has(guard))
      .map(({ message, detail }) => message ?? detail);
    if (plan === null || reasons.length > 0) return { drill: null, reasons, notNow };
    // Free space and this machine's folders mean nothing to an approver.
    const { needs: _needs, commands: _commands, longestMs = 0, ...shown } = plan;
    const { title, file } = playbook;
    const dangers = findDangers(registry, plan, view);
    return {
      drill: {
        title,
        file,
        set: pinnedParameters(playbook),
        dangers,
        longestMs,
        plan: shown,
      },
      reasons,
      notNow,
    };
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof FiredrillError)) throw error;
    return { drill: null, reasons: [errorAndAdvice(error)], notNow: [] };
  }
}

function pinnedParameters({ parameters, lookups = [] }: Playbook): ResolvedDrill["set"] {
  return Object.fromEntries(
    Object.entries(parameters)
      .filter(
        ([name, each]) =>
          each.value !== each.default || lookups.some(({ parameter }) => parameter === name),
      )
      .map(([name, { value }]) => [name, String(value)]),
  );
}
