// Reports what worked before the first fault, and is down at the end.

import { existsSync, readFileSync } from "node:fs";
import { errorSummary } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { recordField } from "../../core/records/recorded.ts";
import { readJournal } from "../../journal/journal.ts";
import { changesCluster } from "../../measure/fold/steps.ts";
import { say, type Text } from "../../text/say.ts";
import { deadline, monoMs } from "../../util/clock.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { poll } from "../../util/poll.ts";
import { appendIfPossible, noteUnmeasured } from "../acts.ts";
import { workingFile } from "../state.ts";
import type { StepContext } from "../steps/context.ts";
import { type Down, explainShortages } from "./explain.ts";
import { type Baseline, readShortages } from "./read.ts";
import { rememberDown } from "./remembered.ts";

const PAUSE_MS = 2000;
/** Nothing is reported that was down for less. */
const CONFIRM_MS = 15_000;
const READ_WITHIN_MS = 30_000;
const MAX_JOURNALED = 10;
const NEVER = new AbortController().signal;

type Run = Pick<StepContext, "home" | "runId" | "target" | "journal">;

export interface Patience {
  /** The time left for a recovery. Null if the run was cut short, so pods may just be starting. */
  readonly leftMs: () => number | null;
  readonly isAccepted?: boolean;
  /** The run has already watched it stay down, so one read is enough. */
  readonly isConfirmed?: boolean;
  /** Ends the wait with what the last read found. */
  readonly giveUp?: AbortSignal;
}

/** Saves what works before the first fault, so that `recover` can compare with it too. */
export function saveBaseline(
  { home, runId }: Pick<Run, "home" | "runId">,
  { sinceMs, working }: Baseline,
): void {
  writeFileAtomic(workingFile(home, runId), JSON.stringify({ sinceMs, working }));
}

/** Journals what is still down, remembers it for `status`, and describes it. */
export async function reportStillDown(run: Run, patience: Patience): Promise<readonly Text[]> {
  const { home, runId, journal } = run;
  const { kube, type, name, fingerprint } = run.target;
  const file = workingFile(home, runId);
  if (kube === null || !existsSync(file)) return [];
  try {
    const faults = readFaults(run);
    if (faults.length === 0) return [];
    const baseline = markVictims(JSON.parse(readFileSync(file, "utf8")) as Baseline, faults);
    const down = await awaitReturn(kube, baseline, patience);
    const shown = down.slice(0, MAX_JOURNALED);
    appendIfPossible(journal, {
      type: "down.checked",
      data: {
        found: shown.map(({ was, text }) => ({ name: was.name, ...recordField("what", text) })),
        more: down.length - shown.length,
        ...((patience.isAccepted === true || patience.leftMs() === null) && { isExcused: true }),
      },
    });
    const working = down.map(({ was }) => was);
    rememberDown(home, { ...baseline, working, run: runId, target: { type, name, fingerprint } });
    return shown.map(({ text }) => text);
  } catch (error) {
    noteUnmeasured(
      journal,
      say`could not check whether all workloads and nodes come back: ${errorSummary(error)}`,
    );
    return [];
  }
}

function readFaults({ journal }: Run): readonly StepIntent[] {
  return readJournal(journal.file)
    .events.flatMap(({ type, data }) => (type === "step.intent" ? [data] : []))
    .filter(({ breaks, recovers, victims }) => changesCluster([...breaks, ...recovers], victims));
}

function markVictims(baseline: Baseline, faults: readonly StepIntent[]): Baseline {
  const victims = new Set(faults.flatMap((fault) => fault.victims));
  const working = baseline.working.map((each) =>
    each.kind === "nodes" && victims.has(each.name) ? { ...each, isVictim: true as const } : each,
  );
  return { ...baseline, working };
}

/** Whatever was back once is dropped, so that a busy cluster's churn doesn't add up. */
async function awaitReturn(
  kube: KubeClient,
  baseline: Baseline,
  { leftMs, isConfirmed = false, giveUp }: Patience,
): Promise<readonly Down[]> {
  const startedMs = monoMs();
  let down: readonly Down[] | undefined;
  return poll(
    async () => {
      const isOver = monoMs() - startedMs >= CONFIRM_MS && (leftMs() ?? 0) <= 0;
      const isLast = isOver || isConfirmed || giveUp?.aborted === true;
      using limit = deadline(say`recovery`, READ_WITHIN_MS, giveUp);
      try {
        const suspects: Baseline["working"] = down?.map(({ was }) => was) ?? baseline.working;
        const shortages = await readShortages(kube, suspects, limit.signal);
        down = (await explainShortages(kube, shortages, baseline.sinceMs, limit.signal)).filter(
          (each) => each.hasCause || (leftMs() !== null && !isRollingOut(each)),
        );
      } catch (error) {
        if (isLast && down === undefined) throw error;
      }
      return down !== undefined && (isLast || down.length === 0) ? down : undefined;
    },
    { everyMs: PAUSE_MS, signal: NEVER },
  );
}

/** A team's rollout takes some pods away for as long as it lasts. */
function isRollingOut({ was, has, object }: Down): boolean {
  return has > 0 && object.metadata.generation !== was.generation;
}
