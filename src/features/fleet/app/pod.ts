// Pod context shared by all fleet commands.

import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Io } from "../../../app/io.ts";
import {
  type LoadedPlaybook,
  loadPlaybooks,
  readNamedPlaybooks,
} from "../../../app/playbooks/load-playbooks.ts";
import type { RecoveryListener } from "../../../app/recover/recover.ts";
import { loadRegistry } from "../../../app/registry.ts";
import type { ApprovalFiles } from "../../../app/run/approval.ts";
import type { RunDone } from "../../../app/run/run-many.ts";
import { createError } from "../../../core/errors.ts";
import type { Suite } from "../../../playbook/suite.ts";
import { type Language, say } from "../../../text/say.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import type { IndexInput } from "../../audit/report/history/model.ts";
import type { Rehearsal } from "../../backups/app/rehearse/rehearse.ts";
import type { ExerciseDisplay } from "../../exercises/app/display.ts";
import type { PlannedExercise } from "../../exercises/app/plan.ts";
import type { ExerciseResult } from "../../exercises/app/run.ts";
import type { FleetCluster } from "../clusters.ts";
import type { PodPaths } from "../credentials.ts";
import { playbooksFolder } from "../playbook-source.ts";
import { type Fleet, readFleet, resolveSettings } from "../settings.ts";

export interface FleetPod extends PodPaths {
  readonly fleet: Fleet;
  /** Folder that the full playbook source is fetched into. */
  readonly source: string;
  /** Has the playbooks folder as its cwd and the fleet's name as its user. */
  readonly io: Io;
}

/** Prints a pod's results. Each method takes the context that produced the result. */
export interface FleetPrinter {
  readonly exerciseDisplay: ExerciseDisplay;
  readonly runs: (io: Io, done: readonly RunDone[], language: Language) => Promise<void>;
  readonly exercisePlan: (io: Io, planned: PlannedExercise, planFile: string) => void;
  readonly exercise: (io: Io, result: ExerciseResult, files: ApprovalFiles) => void;
  readonly rehearsal: (io: Io, rehearsal: Rehearsal) => Promise<void>;
  readonly recovery: (io: Io, hasSwept: boolean) => RecoveryListener;
  readonly index: (io: Io, file: string, history: IndexInput) => void;
  /** Returns the error's exit code. */
  readonly error: (io: Io, error: unknown) => number;
}

export interface DrillPod extends FleetPod {
  readonly language: Language;
  readonly print: FleetPrinter;
}

export function openPod(io: Io, file: string): FleetPod {
  const path = resolve(io.cwd, file);
  const fleet = readFleet(path);
  const source = join(io.cwd, "source");
  const playbooks = playbooksFolder(fleet, source);
  const places = {
    mounts: dirname(dirname(path)),
    source,
    playbooks,
    credentials: join(io.cwd, "credentials"),
  };
  return {
    fleet,
    ...places,
    io: { ...io, cwd: playbooks, user: `fleet ${fleet.name}`, isInFleet: true },
  };
}

/** Reads an environment variable that the chart sets. */
export function podVariable({ env }: Io, name: string): string {
  const value = env[name];
  if (value !== undefined) return value;
  throw createError(
    "USAGE",
    say`${name} is not set`,
    say`run this command in a pod created by the Helm chart; see docs/guides/fleet.md`,
  );
}

/** Data passed from the init container to the drill container. */
export interface Assignment {
  readonly cluster: FleetCluster;
  readonly round: string;
  /** Error from fetching the credentials or playbooks. */
  readonly problem: string | null;
}

const ASSIGNMENT = "assignment.json";

export function writeAssignment({ credentials }: PodPaths, assignment: Assignment): void {
  writeFileAtomic(join(credentials, ASSIGNMENT), JSON.stringify(assignment));
}

export function readAssignment({ credentials }: PodPaths): Assignment {
  const file = join(credentials, ASSIGNMENT);
  if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8")) as Assignment;
  throw createError(
    "USAGE",
    say`file "${file}" does not exist`,
    say`run this command in a pod created by the Helm chart; see docs/guides/fleet.md`,
  );
}

/** Selects the etcd tools release that the chart's values set for this cluster. */
export function podFor<Pod extends FleetPod>(pod: Pod, cluster: string): Pod {
  const { etcdTools } = resolveSettings(pod.fleet, cluster);
  if (etcdTools === undefined) return pod;
  // The image's own folders stay behind it, for a snapshot that is newer.
  const folders = [`/opt/etcd/${etcdTools}`, pod.io.env["FIREDRILL_ASSETS"] ?? []].flat();
  return { ...pod, io: { ...pod.io, env: { ...pod.io.env, FIREDRILL_ASSETS: folders.join(":") } } };
}

export interface ClusterPlaybooks {
  readonly playbooks: readonly LoadedPlaybook[];
  /** A suite that describes an exercise. */
  readonly exercise: Suite | undefined;
}

/** Prints all problems and throws PLAYBOOK_INVALID if there are any. */
export async function loadClusterPlaybooks(
  { io, fleet }: FleetPod,
  cluster: string,
): Promise<ClusterPlaybooks> {
  const { playbooks: names, set } = resolveSettings(fleet, cluster);
  const read = await readNamedPlaybooks(io, names, set);
  const playbooks = await loadPlaybooks(io, read, await loadRegistry(), set, false);
  if (playbooks === null || playbooks.length === 0)
    throw createError(
      "PLAYBOOK_INVALID",
      say`the playbooks ${names.join(", ")} have problems`,
      say`fix the problems listed above`,
    );
  const twice = playbooks.find(
    ({ name }, index) => playbooks.findIndex((other) => other.name === name) < index,
  );
  if (twice !== undefined)
    throw createError(
      "PLAYBOOK_INVALID",
      say`two playbooks are named "${twice.name}"`,
      say`change metadata.name: playbook names must be unique in a fleet`,
    );
  return { playbooks, exercise: read.suites.find(({ brief }) => brief !== null) };
}
