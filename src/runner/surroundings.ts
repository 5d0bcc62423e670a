// The environment of a playbook's commands, decided once at the start of a run and recorded with
// each operation that runs one.

import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, isAbsolute, resolve } from "node:path";
import type { StepPlan } from "../core/drill.ts";
import { etcdctlTls } from "../core/etcd/etcdctl.ts";
import { type Op, opFacts } from "../core/operations/index.ts";
import type { Plan } from "../core/plan.ts";
import type { Playbook, Registry } from "../core/playbook.ts";
import { stepExpectations } from "../core/playbook.ts";
import { wrapSites } from "../core/sites/sites.ts";
import { programPod } from "../core/target/playbook-needs.ts";
import type { RunSurroundings } from "../core/target/surroundings.ts";
import type { Target } from "../core/target/target.ts";
import { SHIPPED_PREFIX } from "../util/files/package-files.ts";
import { isObject } from "../util/json.ts";
import type { Adapters } from "./adapters.ts";

/** The shell in which Firedrill was started. */
export interface Shell {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** No operator is available to answer a manual step. */
  readonly isUnattended?: boolean;
  /** It is a fleet's pod, so a guardian dies with the runner. */
  readonly isInFleet?: boolean;
}

export interface PlaybookContext {
  readonly adapters?: Adapters | undefined;
  readonly playbook: Playbook;
  readonly registry: Registry;
  readonly target: Target;
  /**
   * The launching shell, which the playbook's commands may inherit from. If absent, they inherit
   * nothing.
   */
  readonly shell?: Shell;
}

export function resolveSurroundings(
  { playbook, target, shell = { cwd: process.cwd(), env: {} } }: PlaybookContext,
  runId: string,
): RunSurroundings {
  return {
    own: {
      folder: commandFolder(playbook, shell.cwd),
      kubeconfig: null,
      path: shell.env["PATH"] ?? "",
      variables: {
        FIREDRILL_RUN: runId,
        FIREDRILL_PLAYBOOK: playbook.name,
        FIREDRILL_TARGET: `${target.type}:${target.name}`,
      },
    },
    shellKubeconfig: shellKubeconfig(shell),
  };
}

/** The same target and drills, with surroundings on every operation that runs a command. */
export function surroundCommands<D extends PlaybookContext>(
  drilled: D,
  surroundings: RunSurroundings,
): D {
  const { target, registry } = drilled;
  const surround = (op: Op): Op => {
    if ("surroundings" in op && op.surroundings !== undefined) return op;
    const wanted = opFacts(op).surroundings?.(op, surroundings) ?? null;
    return wanted === null ? op : ({ ...op, surroundings: wanted } as Op);
  };
  const surroundPlan = (plan: StepPlan): StepPlan => ({
    ...plan,
    breaks: plan.breaks.map(surround),
    recovers: plan.recovers.map(surround),
    undo: plan.undo.map(surround),
    cleanup: plan.cleanup.map(surround),
  });
  const drills = registry.drills.map((drill) => ({
    ...drill,
    bind: (params: Readonly<Record<string, unknown>>) => {
      const bound = drill.bind(params);
      return {
        ...bound,
        plan: (state: Parameters<typeof bound.plan>[0]) => surroundPlan(bound.plan(state)),
      };
    },
  }));
  // Effect checks and assertions perform operations without a plan.
  const wrap = (each: Target): Target => ({
    ...each,
    perform: (op, signal) => each.perform(surround(op), signal),
  });
  return { ...drilled, registry: { ...registry, drills }, target: wrapSites(wrap(target), wrap) };
}

/** The variables that point kubectl and etcdctl at the target. */
export function connectionVariables(target: Target): Readonly<Record<string, string>> {
  const { kube, members, tls } = target.connection();
  return {
    ...(kube !== null && { KUBECONFIG: kube.kubeconfig }),
    ...(members.length > 0 && {
      ETCDCTL_ENDPOINTS: members.map(({ clientUrl }) => clientUrl).join(","),
    }),
    ...etcdctlTls(tls, "ETCDCTL_"),
  };
}

function listChecks({ steadyState, after, method }: Playbook): Playbook["steadyState"] {
  return [steadyState, after.expect, ...method.map(stepExpectations)].flat();
}

/** The parameters of each step and check that uses the shell's kubeconfig. */
export function listInheriting(playbook: Playbook): readonly object[] {
  return [
    ...listChecks(playbook).map(({ params }) => params),
    ...playbook.method.flatMap((step) => (step.kind === "drill" ? [step.with] : [])),
  ].filter((each) => each["inheritKubeconfig"] === true);
}

/** Adds the command environment to a plan, if the playbook runs any command. */
export function withCommands(plan: Plan, drilled: PlaybookContext): Plan {
  const { playbook, registry, target } = drilled;
  const needsCommand = (
    all: readonly { readonly id: string; readonly needs: readonly string[] }[],
    id: string,
  ): boolean => all.find((each) => each.id === id)?.needs.includes("command") === true;
  const checks = listChecks(playbook);
  const steps = playbook.method.filter((step) => step.kind === "drill");
  const runsAny =
    playbook.method.some((step) => step.kind === "runbook" && step.by === "firedrill") ||
    playbook.probes.some(
      (probe) =>
        needsCommand(registry.probes, probe.type) && programPod(probe, registry) === undefined,
    ) ||
    checks.some(({ assertion }) => needsCommand(registry.assertions, assertion)) ||
    // Other drills take commands in parameters whose names end in "Command".
    steps.some(
      (step) =>
        needsCommand(registry.drills, step.drill) ||
        Object.keys(step.with).some((name) => name.endsWith("Command")),
    );
  if (!runsAny) return plan;
  const { own, shellKubeconfig } = resolveSurroundings(drilled, "(id of the run)");
  const inherits = listInheriting(playbook).length > 0;
  const programs = playbook.probes.filter(({ type }) => type === "command");
  const commands: Plan["commands"] = {
    folder: own.folder,
    variables: {
      ...connectionVariables(target),
      ...own.variables,
    },
    ...(inherits ? { shellKubeconfig } : {}),
    ...(programs.length > 0 && {
      probes: Object.fromEntries(
        programs.map(({ id, params }) => [id, listedWords(params["argv"])]),
      ),
    }),
  };
  return { ...plan, commands };
}

/**
 * The playbook's folder, with two exceptions that use the starting folder: shipped playbooks, since
 * the user's files aren't in the installation, and playbooks that name a file found only there.
 */
function commandFolder({ file, method, steadyState, after }: Playbook, cwd: string): string {
  if (file.startsWith(SHIPPED_PREFIX)) return cwd;
  const folder = dirname(resolve(cwd, file));
  const isOnlyHere = (word: string): boolean =>
    /[./]/.test(word) &&
    !isAbsolute(word) &&
    existsSync(resolve(cwd, word)) &&
    !existsSync(resolve(folder, word));
  return listedWords([
    method.filter(({ kind }) => kind !== "runbook"),
    steadyState,
    after.expect,
  ]).some(isOnlyHere)
    ? cwd
    : folder;
}

/** All strings that appear in lists, as arguments do. */
function listedWords(value: unknown): readonly string[] {
  if (Array.isArray(value))
    return value.flatMap((each: unknown) =>
      typeof each === "string" ? [each] : listedWords(each),
    );
  return isObject(value) ? Object.values(value).flatMap(listedWords) : [];
}

/** The files that kubectl would read in this shell, absolute; empty when there is none. */
function shellKubeconfig({ cwd, env }: Shell): string {
  const named = (env["KUBECONFIG"] ?? "").split(delimiter).filter((file) => file !== "");
  const files =
    named.length > 0
      ? named.map((file) => resolve(cwd, file))
      : [resolve(cwd, env["HOME"] ?? homedir(), ".kube", "config")];
  return files.some((file) => existsSync(file)) ? files.join(delimiter) : "";
}
