// Runs for tests of the timeline: a real upgrade, and one of twenty workloads made from it.
import { join } from "node:path";
import type { RunRecord } from "../../src/core/records/record.ts";
import { readRunRecord } from "../../src/evidence/read-run.ts";
import type { PodLife } from "../../src/features/applications/core/pod-lives.ts";
import { ENGLISH, type Language } from "../../src/text/say.ts";

/** The journal of an earlier sample, because each release records the samples again. */
const UPGRADE = join(import.meta.dirname, "../fixtures/timeline-upgrade");

export function upgradeRecord(language: Language = ENGLISH): RunRecord {
  return readRunRecord(UPGRADE, language);
}

/** Of its workloads, the last seven failed, and the five before them changed. */
export function twentyWorkloads(language: Language = ENGLISH): RunRecord {
  const base = upgradeRecord(language);
  const copies = Array.from({ length: 20 }, (_, index) => {
    const name = index === 18 ? "payment-provider-notification-gateway" : `app-${index + 1}`;
    const rename = <T>(items: readonly T[] | undefined, from: string): readonly T[] =>
      (items ?? [])
        .map((item) => JSON.stringify(item))
        .filter((json) => new RegExp(`^{"\\w+":"[^"]*default/${from}"`).test(json))
        .map((json) => JSON.parse(json.replaceAll(`default/${from}`, `default/${name}`)) as T);
    const asked = index >= 13 ? "web" : "catalog";
    return {
      probes: rename(base.probes, asked),
      customers: rename(base.customers, asked),
      workloads: rename(base.workloads, asked),
      interruptions: rename(base.faults?.[0]?.interruptions, asked),
      podLives: rename(base.podLives, index >= 8 ? "web" : "catalog").map((each) =>
        index >= 13 ? { ...each, count: 5, pods: [...each.pods, CRASHING] } : each,
      ),
    };
  });
  return {
    ...base,
    probes: [
      ...copies.flatMap(({ probes }) => probes),
      ...base.probes.filter(({ type }) => type !== "service"),
    ],
    customers: copies.flatMap(({ customers }) => customers),
    workloads: copies.flatMap(({ workloads }) => workloads),
    podLives: copies.flatMap(({ podLives }) => podLives),
    faults: [{ step: "s1", interruptions: copies.flatMap(({ interruptions }) => interruptions) }],
    steps: base.steps.map((step) => ({
      ...step,
      acts: step.acts.map((act) => ({
        ...act,
        evidence: { ...(act.evidence as object), jobs: [MIGRATION] },
      })),
    })),
  };
}

const MIGRATION = { name: "default/migrate", fromMs: 100, toMs: 1900 };

const CRASHING: PodLife = {
  pod: "crashing",
  isNew: true,
  restarts: 2,
  phases: [
    { state: "starting", fromMs: 6000, toMs: 8000 },
    { state: "crashed", fromMs: 8000, toMs: 10_500 },
    { state: "unread", fromMs: 10_500, toMs: 12_000 },
    { state: "unready", fromMs: 12_000, toMs: 15_000 },
    { state: "ready", fromMs: 15_000, toMs: 18_000 },
  ],
};
