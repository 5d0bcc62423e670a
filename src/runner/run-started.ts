// The first line of a run's journal: playbook, target, operator and host.

import { arch, cpus, hostname, platform, release } from "node:os";
import { plainInvocation } from "../core/records/invocation.ts";
import type { RunStarted } from "../core/records/run-started.ts";
import { sourceField } from "../core/records/source.ts";
import { subjectField } from "../core/records/subject.ts";
import { listClusters } from "../core/sites/sites.ts";
import { onlyRestoresCopies, programNamespaces } from "../core/target/playbook-needs.ts";
import type { Journal } from "../journal/journal.ts";
import { monoMs } from "../util/clock.ts";
import { bootId } from "../util/process-identity.ts";
import type { RunOptions } from "./run-options.ts";

export function runStarted(
  options: RunOptions,
  runId: string,
  journal: Journal,
  ledgerHead: string,
  startTime: string,
): RunStarted {
  const { playbook, target } = options;
  const podNamespaces = programNamespaces(playbook, options.registry);
  return {
    run: runId,
    tool: { name: "firedrill", version: options.version, node: process.version },
    playbook: {
      name: playbook.name,
      title: playbook.title,
      description: playbook.description,
      owner: playbook.owner,
      cadence: playbook.cadence,
      controls: playbook.controls,
      file: playbook.file,
      sha256: playbook.sha256,
      ...(playbook.specDigest !== undefined && { specDigest: playbook.specDigest }),
    },
    parameters: Object.fromEntries(
      Object.entries(playbook.parameters).map(([name, { value }]) => [name, value]),
    ),
    ...subjectField(playbook),
    ...(onlyRestoresCopies(playbook, options.registry) && { copyOnly: true }),
    ...(playbook.sites && { sites: playbook.sites.map(({ name }) => name) }),
    objectives: playbook.objectives,
    target: {
      type: target.type,
      name: target.name,
      fingerprint: target.fingerprint,
      disposable: target.environment === "disposable",
      environment: target.environment,
      throwAway: target.throwAway,
      ...(listClusters(target).some(({ relay }) => relay !== undefined) && { relayed: true }),
    },
    host: {
      name: hostname(),
      os: `${platform()} ${release()}`,
      arch: arch(),
      cpus: cpus().length,
      pid: process.pid,
      startTime,
      bootId: bootId(),
    },
    operator: options.operator,
    invocation: options.invocation ?? plainInvocation(playbook),
    ...sourceField(options.shell?.env ?? {}),
    ...(options.approvedPlan === null ? {} : { approvedPlan: options.approvedPlan }),
    ...(options.exercise === undefined ? {} : { exercise: options.exercise.part }),
    ...(options.isBlind === true && { blind: true }),
    seed: options.seed,
    repeat: options.repeat,
    monoAnchorMs: monoMs() - journal.nowMs(),
    ledgerHead,
    ...(playbook.canaries.namespace === null
      ? {}
      : { canaryNamespace: playbook.canaries.namespace }),
    ...(playbook.namespaces && { namespaces: playbook.namespaces }),
    ...(podNamespaces.length > 0 && { podNamespaces }),
    rules: {
      recoveredForMs: playbook.after.recoveredForMs,
      recoverWithinMs: playbook.after.recoverWithinMs,
      soakMs: playbook.after.soakMs,
    },
    stops: { maxDurationMs: playbook.guards.maxDurationMs, stopWhen: playbook.guards.stopWhen },
    apiVersion: "v2",
    unwatched: playbook.supplied.unwatched.map(({ withReason }) => withReason),
    ...(playbook.supplied.turnedOff?.[0] && { turnedOff: playbook.supplied.turnedOff }),
    ...(playbook.accept && { accept: playbook.accept }),
  };
}
