// Adds the writes that an application's stores, such as its databases, lost to a run's verdict and
// report. An `Opinion` is one judge's part of that verdict, and a `Draft` is one of its findings.

import type { CheckResult } from "../../../../measure/checkers/checker.ts";
import { type Draft, WEIGHT } from "../../../../measure/findings/draft.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import type { Opinion } from "../../../../measure/judges/run-judge.ts";
import { sentence } from "../../../../text/layout.ts";
import { say } from "../../../../text/say.ts";
import type { ReleaseCompared } from "../../core/release-records.ts";
import {
  type Obstacle,
  readObstacle,
  recordObstacle,
  type StoreChecked,
} from "../../core/store-records.ts";
import { applyOwnRpos } from "../limits/own-rpos.ts";
import { listWatched } from "../workload-facts.ts";
import { type JudgedStore, judgeStore } from "./judge-store.ts";
import { addToRows, isDeciding } from "./store-rows.ts";

/** Adds each store's verdict, finding and row to an opinion about the workloads. */
export function addStores(opinion: Opinion, collected: Collected): Opinion {
  const { entries } = collected;
  const releases = entries.flatMap(({ type, data }) => (type === "release.compared" ? [data] : []));
  const checked = entries.flatMap(({ type, data }) => (type === "store.checked" ? [data] : []));
  const found = [...checked, ...listEmptiedLeftOut(collected, releases, checked)];
  const stores = applyOwnRpos(found, collected).map((store) => judgeStore(store, releases));
  const skipped = entries.flatMap(({ type, data }) =>
    type === "stores.skipped" ? [skippedDraft(data)] : [],
  );
  const drafts = [...stores.map(storeDraft), ...skipped];
  const isCutShort = stores.length === 0 && entries.some(({ type }) => type === "stores.started");
  if (drafts.length === 0 && !isCutShort) return opinion;
  const uncounted = [...stores.filter(({ store }) => store.kind !== "counted"), ...skipped];
  return {
    ...opinion,
    impactCheckers: { stores: () => drafts.flatMap(checkDraft), ...opinion.impactCheckers },
    listDrafts: (steps) => [
      ...(opinion.listDrafts?.(steps) ?? []).map((draft) => markPartialIfInDoubt(draft, stores)),
      ...drafts,
    ],
    caveats: [
      ...(opinion.caveats ?? []),
      ...stores
        .filter((each) => hasLoss(each) && !isDeciding(each.verdict))
        .map(({ what }) => what),
    ],
    limitations: [
      ...(opinion.limitations ?? []),
      ...uncounted.map(({ what }) => what),
      ...(isCutShort
        ? [say`Data loss was not measured: Firedrill's test writes were not checked.`]
        : []),
    ],
    ledgers: stores.flatMap(({ store }) => (store.kind === "counted" ? [store.check] : [])),
    recordFields: (steps) => {
      const fields = opinion.recordFields?.(steps);
      const workloads = addToRows(fields?.workloads ?? [], stores);
      return { ...fields, ...(workloads.length > 0 && { workloads }) };
    },
  };
}

/** Stores that the team left out, and that a release restarted without their volume. */
function listEmptiedLeftOut(
  collected: Collected,
  releases: readonly ReleaseCompared[],
  checked: readonly StoreChecked[],
): readonly StoreChecked[] {
  // Without that parameter, a playbook has no way to say that the data may go.
  if (!Object.hasOwn(collected.run.parameters, "caches")) return [];
  const restarted = releases.flatMap((release) => release.restarted ?? []);
  return listWatched(collected)
    .flatMap(({ role, traits }) => (role === "left-out" ? [traits.name] : []))
    .filter((name) => !checked.some(({ workload }) => workload === name))
    .filter((name) =>
      restarted.some((each) => each.workload === name && each.isStore && !each.keptVolume),
    )
    .map((workload) => ({
      workload,
      kind: "unchecked",
      ...recordObstacle(
        say`you left it out`,
        say`give it a volume claim, or add ${`--set caches=${workload}`} if it may lose data`,
      ),
      rpoMs: null,
      changesRelease: true,
    }));
}

function hasLoss({ store }: JudgedStore): boolean {
  return store.kind === "counted" && store.check.lost > 0;
}

function checkDraft({ verdict, what, cause }: Draft): readonly CheckResult[] {
  if (!isDeciding(verdict)) return [];
  return [what, ...(cause === undefined ? [] : [cause])].map((text) => ({
    verdict,
    text,
    isItemized: true,
  }));
}

function markPartialIfInDoubt(draft: Draft, stores: readonly JudgedStore[]): Draft {
  const isInDoubt = stores.some(
    ({ isClean, store }) =>
      !isClean && (draft.subject === store.workload || draft.subject === store.formerly),
  );
  return isInDoubt && draft.verdict === "met" ? { ...draft, isPartial: true } : draft;
}

function storeDraft(judged: JudgedStore): Draft {
  const { store, verdict, isClean, figure, limit, what, advice } = judged;
  // Without a verdict, only a cause brings the reason to the first screen.
  const cause = judged.cause ?? (verdict === null && "why" in store ? what : undefined);
  return {
    kind: chooseKind(judged),
    event: `store ${store.workload}`,
    subject: say`${store.workload} data`,
    what,
    figure,
    verdict,
    weight: WEIGHT.loss,
    ...(verdict === "met" && !isClean && { isPartial: true }),
    ...(limit !== undefined && { limit }),
    ...(cause !== undefined && { cause }),
    ...(advice !== undefined && { advice }),
  };
}

function chooseKind(judged: JudgedStore): Draft["kind"] {
  if (hasLoss(judged)) return "loss";
  if (judged.verdict === "inconclusive") return "doubt";
  return judged.store.kind === "removed" ? "caveat" : "check";
}

function skippedDraft(skipped: Obstacle): Draft {
  const { why, advice } = readObstacle(skipped);
  return {
    kind: "doubt",
    verdict: "inconclusive",
    subject: say`Data`,
    what: sentence(say`lost writes were not counted: ${why}`),
    advice: sentence(advice),
  };
}
