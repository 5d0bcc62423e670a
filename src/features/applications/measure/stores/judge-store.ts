// Judges the lost writes of one store, such as a database, in one run. The evidence is the numbered
// test rows that Firedrill wrote to it, and read back after the drill.

import type { Verdict } from "../../../../core/outcome.ts";
import { joinSentences } from "../../../../measure/fold/words.ts";
import { truncateRanges } from "../../../../measure/ledgers.ts";
import { sentence } from "../../../../text/layout.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import { formatDuration } from "../../../../util/duration.ts";
import type { CauseId } from "../../core/records.ts";
import type { ClaimChange, ReleaseCompared } from "../../core/release-records.ts";
import {
  type CountedStore,
  type Obstacle,
  readObstacle,
  type StoreChecked,
} from "../../core/store-records.ts";
import type { Cause } from "../causes/cause.ts";
import { explainLoss, hasLostOldestRow } from "./explain-loss.ts";

export interface JudgedStore {
  readonly store: StoreChecked;
  /** Null if it has no part in the outcome. */
  readonly verdict: Verdict | null;
  /** Nothing was lost or left in doubt, so its workload may pass in full. */
  readonly isClean: boolean;
  readonly figure: Text;
  /** Follows the figure in the workload's row. */
  readonly remark?: Text;
  readonly limit?: string;
  readonly what: Text;
  readonly cause?: Text;
  readonly advice?: Text;
  readonly likely?: Cause;
}

const EMPTIES_STORE: ReadonlySet<CauseId | undefined> = new Set([
  "no-volume",
  "outside-volume",
  "claim-replaced",
] as const);
/** A shorter pause may be the writer's own, as when it reconnects. */
const NOTABLE_PAUSE_MS = 3000;

type Judgement = Omit<JudgedStore, "store">;

/** Gives a store its verdict and its sentences, whether or not its rows were counted. */
export function judgeStore(store: StoreChecked, releases: readonly ReleaseCompared[]): JudgedStore {
  if (store.kind === "counted")
    return {
      store,
      ...judgeCount(
        store,
        releases.flatMap(({ claims }) => claims),
      ),
    };
  if ("why" in store) return { store, ...judgeObstacle(store, releases) };
  const { workload, kind } = store;
  const words = {
    cache: {
      figure: say`declared a cache`,
      what: say`You declared ${workload} a cache, so its writes were not counted.`,
    },
    added: {
      figure: say`new store, writes not counted`,
      what: say`The release added the store ${workload}, which had no test rows yet.`,
    },
    removed: {
      figure: say`store removed`,
      what: say`The release removed the store ${workload}, so the application no longer has its data.`,
    },
  };
  return { store, verdict: null, isClean: kind === "cache", ...words[kind] };
}

function judgeObstacle(
  store: StoreChecked & Obstacle,
  releases: readonly ReleaseCompared[],
): Judgement {
  const { workload, kind, rpoMs, isExempt } = store;
  const { why, advice } = readObstacle(store);
  const isUnread = kind === "unread";
  const changed = releases
    .flatMap(({ secrets }) => secrets)
    .find(({ workloads }) => workloads.includes(workload));
  const restart = releases
    .flatMap(({ restarted = [] }) => restarted)
    .find((each) => each.workload === workload);
  const hasLostVolume = restart?.isStore === true && !restart.keptVolume;
  const isInDoubt = isExempt !== true || hasLostVolume;
  return {
    verdict: isInDoubt || rpoMs !== null ? "inconclusive" : null,
    isClean: false,
    figure: say`writes not counted`,
    remark: say`${why}; ${advice}`,
    what: sentence(
      isUnread
        ? say`the test rows of ${workload} could not be read back: ${why}`
        : say`lost writes were not counted for ${workload}: ${why}`,
    ),
    ...(restart !== undefined &&
      isInDoubt && {
        cause: restart.keptVolume
          ? say`The release restarted ${workload}, and nothing shows that its data survived.`
          : say`The release restarted ${workload} without a volume that survives, so its data is probably gone.`,
      }),
    ...(isUnread &&
      changed && {
        cause: say`The release changed Secret ${changed.secret}, and ${workload} may still expect the old password.`,
      }),
    advice: sentence(advice),
  };
}

function judgeCount(store: StoreChecked & CountedStore, claims: readonly ClaimChange[]): Judgement {
  const { workload, formerly, check, followsGap, rpoMs } = store;
  const { lost, acked, lostMs, numbers } = check;
  const name = formerly === undefined ? workload : say`${workload} (formerly ${formerly})`;
  const limitMs = rpoMs ?? 0;
  const count = {
    figure: say`${lost} of ${counted(acked, "write")} lost`,
    limit: limitMs === 0 ? "0" : formatDuration(limitMs),
  };
  if (lost === 0)
    return {
      ...count,
      verdict: "met",
      isClean: true,
      what: say`The store ${name} lost none of ${counted(acked, "acknowledged write")}.`,
      ...describePause(store),
    };
  const likely = explainLoss(store, claims);
  const verdict = judgeLoss(store, limitMs, likely);
  const { what: cause, advice } = likely ?? {
    what: say`Cause not found for the lost writes of ${workload}.`,
    advice: say`Check that its data is on a persistent volume, or use --set caches=${workload} if that data may be lost.`,
  };
  const sentences: readonly Text[] = [
    say`The store ${name} lost ${lost} of ${counted(acked, "acknowledged write")}, made over ${formatDuration(lostMs)} (rows ${truncateRanges(numbers.lost)}).`,
    ...(followsGap
      ? [say`Its rows were not read after an earlier drill, which may have lost them.`]
      : []),
    ...(rpoMs !== null && lostMs <= rpoMs && verdict !== "met"
      ? [say`Even the oldest row is gone, so the loss may reach back beyond the RPO.`]
      : []),
  ];
  return {
    ...count,
    verdict,
    isClean: false,
    ...(followsGap && { remark: say`in this drill or an earlier one` }),
    what: sentences.reduce(joinSentences),
    cause,
    advice,
    ...(likely && { likely }),
  };
}

/**
 * Reports a release's longest pause in a store's writes. MySQL gets no requests, so only the rows
 * show its outage.
 */
function describePause({
  workload,
  check: { longestPauseMs = 0 },
  changesRelease,
}: StoreChecked & CountedStore): Pick<Judgement, "remark" | "cause"> {
  if (!changesRelease || longestPauseMs < NOTABLE_PAUSE_MS) return {};
  const pause = formatDuration(longestPauseMs);
  return {
    remark: say`no write for ${pause}`,
    cause: say`No write to ${workload} was acknowledged for ${pause}.`,
  };
}

/**
 * Judges a loss against its limit. The rows may be younger than the RPO, so an emptied store can't
 * pass by their span.
 */
function judgeLoss({ check }: CountedStore, limitMs: number, likely: Cause | undefined): Verdict {
  if (limitMs === 0 || check.lostMs > limitMs) return "missed";
  if (!hasLostOldestRow(check)) return "met";
  return EMPTIES_STORE.has(likely?.id) ? "missed" : "inconclusive";
}
