// The contract of an assertion: a named check of the cluster that a playbook can ask for.
import type { z } from "zod";
import type { Text } from "../text/say.ts";
import { DeadlineError } from "../util/clock.ts";
import { isObject, type Json, stableStringify } from "../util/json.ts";
import { FiredrillError } from "./errors.ts";
import type { KeyHistory } from "./etcd/key-history.ts";
import type { Permission } from "./kube/permission.ts";
import type { StateBefore } from "./kube/state-before.ts";
import { retryRead } from "./patient-read.ts";
import type { Shortfall } from "./records/down.ts";
import type { FromReason } from "./records/recorded.ts";
import type { FindObstacle } from "./target/obstacles.ts";
import type { Capability, Target } from "./target/target.ts";

export interface CheckContext {
  readonly target: Target;
  readonly signal: AbortSignal;
  readonly runId: string;
  /**
   * State at the start of the run, for assertions that compare (leader, key count); null before the
   * run.
   */
  readonly baseline: Json | null;
  /** For checks with `asBefore`. Without it, they ask for everything. */
  readonly before?: StateBefore | undefined;
  readonly output: (step: string) => Json | undefined;
  /** Observations of `follow` since the run began; undefined before or outside a run. */
  readonly followed?: Json;
  /** For an assertion with `comparesKeys`; undefined before or outside a run. */
  readonly readKeyHistory?: ((signal: AbortSignal) => Promise<KeyHistory>) | undefined;
  /**
   * Set for a stop condition, which holds as soon as it is true for any one process instead of all.
   */
  readonly stopping?: true;
}

/** A watch that an assertion keeps open for the entire run. */
export interface AssertionWatch extends AsyncDisposable {
  /** Observations so far. */
  readonly seen: () => Json;
}

export interface Finding extends FromReason {
  /** Names what was checked, if the assertion's title doesn't. */
  readonly title?: Text;
  readonly ok: boolean;
  /** The observation, in one sentence with numbers. */
  readonly observed: string;
  /** The failure is final: an event was observed, so a retry cannot change it. */
  readonly certain?: boolean;
  /** A read failed with a transient error. That counts only if the next one fails too. */
  readonly isUnread?: boolean;
  /** The result is unknown, which makes the run inconclusive instead of failed. */
  readonly unclear?: boolean;
  readonly shortfall?: Shortfall;
  /** The raw figures, so that the result can be recomputed. */
  readonly evidence?: Json;
}

export interface AssertionSpec<P extends z.ZodObject> {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly needs: readonly Capability[];
  readonly params: P;
  /** Kubernetes API permissions that its checks need, if any. */
  readonly permissions?: (params: z.output<P>) => readonly Permission[];
  /** The check reads all of etcd's data, so its timeout scales with the data size. */
  readonly readsAll?: true;
  /** The check is quick and changes nothing, so `plan` makes it too. */
  readonly onlyReads?: true;
  /** Whether the run has to follow etcd's history for it. */
  readonly comparesKeys?: (params: z.output<P>) => boolean;
  /** The time that its parameters allow one check, such as a timeout or a window. */
  readonly takesMs?: (params: z.output<P>) => number;
  /**
   * Its parameters in `guards.stopWhen`, which stops the run as soon as it holds. Absent if it
   * can't be a stop condition.
   */
  readonly stops?: P;
  /** Captures state at the start of the run for `check` to compare with; see `readRemembered`. */
  readonly remember?: (context: CheckContext, params: z.output<P>) => Promise<Json>;
  /**
   * Watches for the entire run, for conditions that must always hold. `check` gets the result as
   * `followed`.
   */
  readonly follow?: (context: CheckContext, params: z.output<P>) => Promise<AssertionWatch>;
  readonly obstacle?: FindObstacle<z.output<P>>;
  /** Checks once. A member that is down is a finding, not an error. */
  readonly check: (context: CheckContext, params: z.output<P>) => Promise<Finding>;
}

export interface Assertion {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly needs: readonly Capability[];
  readonly params: z.ZodObject;
  readonly readsAll: boolean;
  readonly onlyReads: boolean;
  readonly comparesKeys: (params: Readonly<Record<string, unknown>>) => boolean;
  readonly takesMs: (params: Readonly<Record<string, unknown>>) => number;
  readonly stops: z.ZodObject | null;
  readonly permissions: (params: Readonly<Record<string, unknown>>) => readonly Permission[];
  readonly bind: (
    params: Readonly<Record<string, unknown>>,
  ) => (context: CheckContext) => Promise<Finding>;
  readonly obstacle: FindObstacle;
  /** Absent if the assertion needs no baseline. */
  readonly remember?: (
    params: Readonly<Record<string, unknown>>,
  ) => (context: CheckContext) => Promise<Json>;
  /** Absent if the assertion only checks on demand. */
  readonly follow?: (
    params: Readonly<Record<string, unknown>>,
  ) => (context: CheckContext) => Promise<AssertionWatch>;
}

export function defineAssertion<P extends z.ZodObject>(spec: AssertionSpec<P>): Assertion {
  const { remember, follow } = spec;
  return {
    id: spec.id,
    title: spec.title,
    summary: spec.summary,
    needs: spec.needs,
    params: spec.params,
    readsAll: spec.readsAll === true,
    onlyReads: spec.onlyReads === true,
    comparesKeys: (raw) => spec.comparesKeys?.(spec.params.parse(raw)) ?? false,
    takesMs: (raw) => spec.takesMs?.(spec.params.parse(raw)) ?? 0,
    stops: spec.stops ?? null,
    permissions: (raw) => spec.permissions?.(spec.params.parse(raw)) ?? [],
    obstacle: async (kube, raw, signal) =>
      (await spec.obstacle?.(kube, spec.params.parse(raw), signal)) ?? null,
    bind: (raw) => {
      const params = spec.params.parse(raw);
      return (context) => spec.check(context, params);
    },
    ...(remember === undefined
      ? {}
      : {
          remember: (raw) => {
            const params = spec.params.parse(raw);
            return (context) => remember(context, params);
          },
        }),
    ...(follow === undefined
      ? {}
      : {
          follow: (raw) => {
            const params = spec.params.parse(raw);
            return (context) => follow(context, params);
          },
        }),
  };
}

/**
 * Whether a check threw because of Firedrill or its machine, which says nothing about the cluster.
 */
export function isOwnFailure(error: unknown): boolean {
  if (!(error instanceof FiredrillError)) return !(error instanceof DeadlineError);
  // A refused login is not among them: lost roles and expired certificates are the cluster's.
  return ["TOOL_MISSING", "KUBECONFIG_INVALID", "TARGET_LACKS_CAPABILITY"].includes(error.code);
}

/**
 * Captures the baseline of every expectation that needs one, to be stored as `baseline.remembered`.
 */
export async function rememberAll(
  assertions: readonly Assertion[],
  expectations: readonly {
    readonly assertion: string;
    readonly params: Readonly<Record<string, unknown>>;
  }[],
  context: CheckContext,
): Promise<Json> {
  const kept: Record<string, Json> = {};
  for (const { assertion: id, params } of expectations) {
    const assertion = assertions.find((candidate) => candidate.id === id);
    if (assertion?.remember === undefined) continue;
    const remember = assertion.remember(params);
    kept[followedKey(id, assertion.params.parse(params))] ??= await retryRead(
      () => remember(context),
      context.signal,
    );
  }
  return kept;
}

/** The value that `rememberAll` stored for an assertion with these parsed parameters, if any. */
export function readRemembered(
  baseline: Json,
  id: string,
  params: Readonly<Record<string, unknown>>,
): Json | undefined {
  const kept = isObject(baseline) ? baseline["remembered"] : undefined;
  const key = followedKey(id, params);
  return isObject(kept) && Object.hasOwn(kept, key) ? kept[key] : undefined;
}

/** Lookup key of an expectation's watch and of its remembered value. */
export function followedKey(id: string, params: unknown): string {
  return `${id} ${stableStringify(params)}`;
}

/** Starts a watch for each expectation whose assertion has `follow`, keyed by `followedKey`. */
export async function followAll(
  assertions: readonly Assertion[],
  expectations: readonly {
    readonly assertion: string;
    readonly params: Readonly<Record<string, unknown>>;
  }[],
  context: CheckContext,
): Promise<ReadonlyMap<string, AssertionWatch>> {
  const followings = new Map<string, AssertionWatch>();
  for (const { assertion: id, params } of expectations) {
    const assertion = assertions.find((candidate) => candidate.id === id);
    if (assertion?.follow === undefined) continue;
    const key = followedKey(id, assertion.params.parse(params));
    if (!followings.has(key)) followings.set(key, await assertion.follow(params)(context));
  }
  return followings;
}
