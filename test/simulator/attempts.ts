// Adds attempts with a chosen ending to one reports folder.
import { cpSync, renameSync, rmSync } from "node:fs";
import type { Target } from "../../src/core/target/target.ts";
import { writeReports } from "../../src/evidence/reports.ts";
import { finding } from "../../src/features/backups/core/inspection.ts";
import { isObject, type Json } from "../../src/util/json.ts";
import { goodInspection, goodRebuild } from "../support/inspections.ts";
import { at } from "./drill.ts";
import type { Values } from "./playbooks.ts";
import { type Scenario, simulate } from "./simulate.ts";

export const REHEARSALS = [
  "etcd/backup-rehearsal",
  "data/database-restore",
  "data/velero-restore",
  "data/cnpg-restore",
  "kubernetes/rebuild",
];
export const ENDINGS = [
  "good",
  "bad",
  "slow",
  "unclear",
  "refused",
  "interrupted",
  "killed",
] as const;
export type Ending = (typeof ENDINGS)[number];

/** A rehearsal gets a limit of 2 min, and takes 3 min if it is slow. Returns the run's folder. */
export async function addAttempt(
  reportsDir: string,
  name: string,
  ending: Ending,
  set: Values = {},
): Promise<string> {
  const atDeath = `${reportsDir}.killed`;
  const trouble: Partial<Record<Ending, Scenario>> = {
    bad: { script: () => ({ instead: () => undefined }), traits: { electionTimeoutMs: 8000 } },
    interrupted: { onEvent: at("step.started", ({ interrupt }) => interrupt()) },
    killed: { onEvent: at("step.intent", () => cpSync(reportsDir, atDeath, { recursive: true })) },
  };
  const limit = REHEARSALS.includes(name) && { within: "2m" };
  using run = await simulate(name, {
    set: /^(runbooks|sites)\//.test(name) ? { by: "firedrill", limit: "60s" } : set,
    edit: (playbook) => ({
      ...playbook,
      after: { ...playbook.after, recoverWithinMs: 25_000 },
      method: playbook.method.map((step) =>
        step.kind === "drill" ? { ...step, with: { ...step.with, ...limit } } : step,
      ),
    }),
    before: ({ target }) => {
      const perform: Target["perform"] = async (...args) =>
        spoil(await target.perform(...args), ending);
      const approvedPlan = ending === "refused" ? "of another plan" : null;
      return { reportsDir, approvedPlan, target: { ...target, perform } };
    },
    ...trouble[ending],
  });
  if (run.dir === null) throw new Error(`${name} left no folder`);
  if (ending === "killed") {
    rmSync(reportsDir, { recursive: true });
    renameSync(atDeath, reportsDir);
  } else writeReports(run.dir);
  return run.dir;
}

function spoil(evidence: Json, ending: Ending): Json {
  if (!isObject(evidence)) return evidence;
  const tookMs = ending === "slow" ? 180_000 : 70_000;
  // A restore that reports `tookMs` is cut off at its limit.
  const isBroken = ending === "bad" || (ending === "slow" && "tookMs" in evidence);
  const findings = [finding("whole", isBroken ? "no" : "unknown", "it ends early")];
  if ("rebuild" in evidence) return { rebuild: { ...goodRebuild(), tookMs } };
  if (!("inspection" in evidence)) return evidence;
  return {
    ...evidence,
    ...("tookMs" in evidence ? { tookMs } : { servedInMs: tookMs }),
    ...((isBroken || ending === "unclear") && { inspection: goodInspection({ findings }) }),
  };
}
