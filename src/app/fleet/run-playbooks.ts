// How a fleet's pod comes by a plan: production brings one that two people signed; elsewhere the pod plans for itself.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { run as plan } from "../../cli/commands/plan.ts";
import { conclude, run } from "../../cli/commands/run.ts";
import { errorOf } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Attempt } from "../../core/records/bucket-records.ts";
import type { Target } from "../../core/target/target.ts";
import type { FleetCluster } from "../../fleet/clusters.ts";
import { OPERATOR_KEY, PLAN_FILE } from "../../fleet/credentials.ts";
import { settingsOf } from "../../fleet/settings.ts";
import { provedHealthy } from "../../runner/health.ts";
import { planDigest } from "../../runner/plan/plan.ts";
import { previewRun } from "../../runner/plan/preview.ts";
import { ENGLISH, say } from "../../text/say.ts";
import { freshSeed } from "../../util/random.ts";
import type { Io } from "../io.ts";
import { readPlanFile } from "../plan/plan-file.ts";
import { fitToTarget, type LoadedPlaybook } from "../playbooks/load-playbooks.ts";
import { loadRegistry } from "../registry.ts";
import { reportsDirOf, runMany } from "../run/run-many.ts";
import { signerOf } from "../signing.ts";
import { openTarget } from "../target/open-target.ts";
import { type FleetPod, playbooksOf } from "./pod.ts";

const FIRST_LOOK_MS = 15_000;

/** The digest of the exercise that was approved for this cluster. A plan that can't be read is told when it is run. */
export function approvedExercise({ io, credentials }: FleetPod): string | undefined {
  try {
    const saved = readPlanFile(io, join(credentials, PLAN_FILE));
    return "exercise" in saved ? saved.digest : undefined;
  } catch {
    return undefined;
  }
}

/** Throws GUARD_REFUSED for what only the chart's values can allow. */
export function refuseUnasked(
  { fleet }: FleetPod,
  { name, environment, hostsRunner }: Pick<Target, "name" | "environment" | "hostsRunner">,
): void {
  if (hostsRunner === true && settingsOf(fleet, name).ownCluster !== true)
    throw errorOf(
      "GUARD_REFUSED",
      say`the fleet itself runs in this cluster; to drill it anyway, set clusters.settings.${name}.ownCluster`,
    );
  if (environment === "production" && fleet.approvals.allowedSigners === undefined)
    throw errorOf(
      "GUARD_REFUSED",
      say`it is a production cluster, which needs two people; set approvals, or label its Secret with firedrill.dev/environment`,
    );
}

/** `todo`: the playbooks to run, each with its earlier tries in this round. */
export async function runPlaybooks(pod: FleetPod, cluster: FleetCluster, todo: ReadonlyMap<string, readonly Attempt[]>): Promise<void> {
  const { io, fleet, credentials } = pod;
  const { playbooks, exercise } = await playbooksOf(pod, cluster.name);
  const settings = settingsOf(fleet, cluster.name);
  const target = ["--target", `cluster:${cluster.name}`];
  const set = Object.entries(settings.set).flatMap(([name, value]) => ["--set", `${name}=${value}`]);
  const planFile = join(credentials, PLAN_FILE);
  await using opened = await openTarget(io, { type: "cluster", name: cluster.name }, io.interrupted);
  refuseUnasked(pod, opened);
  if (cluster.environment === "production") {
    if (!existsSync(planFile))
      throw errorOf("GUARD_REFUSED", say`there is no approved plan ${`${cluster.name}.json`} for this production cluster`);
    const saved = readPlanFile(io, planFile);
    const single = "plan" in saved ? playbooks.find(({ name }) => name === saved.plan.playbook.name) : null;
    if (single === undefined) throw errorOf("GUARD_REFUSED", say`the approved plan is for none of this cluster's playbooks`);
    const own = Object.entries(settings.set).filter(
      ([name]) => single !== null && (name in single.parameters || name.startsWith(`${single.name}.`)),
    );
    const rest = single === null ? [] : [...target, ...own.flatMap(([name, value]) => ["--set", `${name}=${value}`]), single.file];
    await run(["--plan", planFile, "--operator-key", join(credentials, OPERATOR_KEY), ...rest], io);
  } else if (exercise !== undefined && [...todo.values()].flat().length === 0 && todo.size === playbooks.length) {
    await plan([...target, ...set, "--out", planFile, ...settings.playbooks], io);
    if (existsSync(planFile)) await run(["--plan", planFile], io);
  } else {
    await runEach(
      io,
      opened,
      playbooks.filter(({ name }) => todo.has(name)),
      todo,
    );
  }
}

async function runEach(
  io: Io,
  target: Target,
  playbooks: readonly LoadedPlaybook[],
  todo: ReadonlyMap<string, readonly Attempt[]>,
): Promise<void> {
  const wasHealthy = playbooks.length > 1 && (await provedHealthy(target, io.interrupted, FIRST_LOOK_MS)).healthy;
  for (const [index, playbook] of playbooks.entries()) {
    // What was wrong before the first drill is for each playbook's steady state to judge.
    const health = index > 0 && wasHealthy ? await provedHealthy(target, io.interrupted) : null;
    if (health?.healthy === false) throw errorOf("LEFT_BROKEN", say`the cluster is not healthy after the drill before: ${health.because}`);
    const code = await runOne(io, target, playbook, todo.get(playbook.name)?.at(-1)?.run);
    if (code === EXIT.leftBroken) throw errorOf("LEFT_BROKEN", say`an earlier run could not be undone`);
    if (io.interrupted.aborted) return;
  }
}

async function runOne(io: Io, target: Target, playbook: LoadedPlaybook, retryOf: string | undefined): Promise<number> {
  const [registry, seed] = [await loadRegistry(), freshSeed()];
  const planned = async (): Promise<string | null> => {
    const fitted = await fitToTarget(playbook, target, () => undefined, io.interrupted);
    const preview = await previewRun(
      { playbook: fitted, registry, target, seed, shell: io },
      await target.facts(io.interrupted),
      io.interrupted,
    );
    return preview.plan && planDigest(preview.plan);
  };
  const shown = { json: false, repeat: 1, language: ENGLISH };
  const done = await runMany(io, {
    ...shown,
    playbooks: [playbook],
    registry,
    target: { type: target.type, name: target.name },
    overrides: { members: undefined, withKubernetes: false },
    seed,
    retryOf,
    reportsDir: reportsDirOf(io, undefined),
    operator: undefined,
    // No plan matches "": the run then fails at what planning failed at, and records it.
    approvedPlan: target.environment === "disposable" ? null : ((await planned().catch(() => null)) ?? ""),
    signer: signerOf(io, undefined),
    keep: false,
    quiet: false,
  });
  await conclude(io, done, shown);
  return done[0]?.exitCode ?? EXIT.inconclusive;
}
