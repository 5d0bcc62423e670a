// Ends a wait that a deadlocked webhook has made pointless.

import { createError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { say } from "../../text/say.ts";
import { bestEffort, orUnknown } from "../../util/attempt.ts";
import { sleep } from "../../util/clock.ts";
import { requireDrill } from "../plan/bind-step.ts";
import type { StepContext } from "../steps/context.ts";
import { type Down, explainShortages } from "./explain.ts";
import { type Baseline, readShortages } from "./read.ts";

const EVERY_MS = 10_000;
/** Gives an operator half a minute to open its own webhook. */
const SIGHTINGS = 4;

/**
 * Watches for a deadlock. Its signal aborts with a finding once a deadlock has lasted. It reads
 * only while `isDue`.
 */
export function watchDeadlock(
  kube: KubeClient | null,
  baseline: Baseline | null,
  isDue: () => boolean = () => true,
): Disposable & { readonly signal: AbortSignal } {
  const [found, ended] = [new AbortController(), new AbortController()];
  const watch = async (): Promise<void> => {
    if (kube === null || baseline === null) return;
    for (let sightings = 0; ;) {
      await sleep(EVERY_MS, ended.signal);
      const stuck = isDue() ? await orUnknown(findStuck(kube, baseline, ended.signal)) : null;
      sightings = stuck === null ? 0 : sightings + 1;
      if (stuck !== null && sightings >= SIGHTINGS)
        return found.abort(
          createError(
            "NOT_ACCOMPLISHED",
            say`a webhook deadlock keeps ${stuck.was.name} down`,
            say`see: firedrill status`,
          ),
        );
    }
  };
  void bestEffort(watch());
  return { signal: found.signal, [Symbol.dispose]: () => ended.abort() };
}

/**
 * Whether only drains are open, and the method's last drill is among them. Any other fault's undo,
 * a later drill or a runbook may be what ends the deadlock.
 */
export function isOnlyDrainLeft({ playbook, registry, open }: StepContext): boolean {
  const last = playbook.method.findLast(({ kind }) => kind === "drill" || kind === "runbook");
  return (
    open.some(({ name }) => name === last?.name) &&
    open.every(({ drill }) => requireDrill(registry, drill).nodeFault === "drain")
  );
}

async function findStuck(
  kube: KubeClient,
  { working, sinceMs }: Baseline,
  signal: AbortSignal,
): Promise<Down | null> {
  const workloads = working.filter(({ kind }) => kind !== "services");
  const empty = (await readShortages(kube, workloads, signal)).filter(({ has }) => has === 0);
  const down = await explainShortages(kube, empty, sinceMs, signal);
  return down.find(({ isDeadlocked }) => isDeadlocked) ?? null;
}
