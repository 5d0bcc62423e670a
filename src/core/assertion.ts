import type { z } from "zod";
import type { Text } from "../text/say.ts";
import { isObject, type Json, stableStringify } from "../util/json.ts";
import type { Permission } from "./kube/permission.ts";
import type { FromMessage } from "./records/recorded.ts";
import type { FindObstacle } from "./target/obstacles.ts";
import type { Capability, Target } from "./target/target.ts";

export interface CheckContext {
  readonly target: Target;
  readonly signal: AbortSignal;
  readonly runId: string;
  /** What was seen when the run began, for assertions that compare (leader, key count); null before the run begins. */
  readonly baseline: Json | null;
  readonly output: (step: string) => Json | undefined;
  /** What `follow` has seen since the run began; undefined when nothing was followed (before the run, and outside one). */
  readonly followed?: Json;
  /** Asked as a stop condition: it holds as soon as it does for one of several processes, and not for all. */
  readonly stopping?: true;
}

/** Something an assertion looks at through the whole run. */
export interface Following extends AsyncDisposable {
  /** What was seen so far. */
  readonly seen: () => Json;
}

export interface Finding extends FromMessage {
  /** What was looked at, where the assertion's own title does not tell it. */
  readonly title?: Text;
  readonly ok: boolean;
  /** What was seen, in one sentence with numbers. */
  readonly observed: string;
  /** It does not hold, and another look could not take that back: something was seen to happen. */
  readonly certain?: boolean;
  /** Nobody can tell whether it holds: an inconclusive run, and not a failed one. */
  readonly unclear?: boolean;
  /** The figures that it rests on, for whoever wants to compute it again. */
  readonly evidence?: Json;
}

export interface AssertionSpec<P extends z.ZodObject> {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly needs: readonly Capability[];
  readonly params: P;
  /** What its looks ask of the Kubernetes API. Absent: nothing. */
  readonly permissions?: (params: z.output<P>) => readonly Permission[];
  /** Its look goes through all data of etcd, and gets time by the size of it. */
  readonly readsAll?: true;
  /** Its parameters in `guards.stopWhen`, where the run is stopped as soon as it holds. Absent: it stops no run. */
  readonly stops?: P;
  /** Looks when the run begins, for `check` to compare with: see `remembered`. */
  readonly remember?: (context: CheckContext, params: z.output<P>) => Promise<Json>;
  /** Starts looking when the run begins and goes on until its end, for what must hold at every instant; `check` gets what was `followed`. */
  readonly follow?: (context: CheckContext, params: z.output<P>) => Promise<Following>;
  readonly obstacle?: FindObstacle<z.output<P>>;
  /** Looks once. A member that is down is a finding, not an error. */
  readonly check: (context: CheckContext, params: z.output<P>) => Promise<Finding>;
}

export interface Assertion {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly needs: readonly Capability[];
  readonly params: z.ZodObject;
  readonly readsAll: boolean;
  readonly stops: z.ZodObject | null;
  readonly permissions: (params: Readonly<Record<string, unknown>>) => readonly Permission[];
  readonly bind: (params: Readonly<Record<string, unknown>>) => (context: CheckContext) => Promise<Finding>;
  readonly obstacle: FindObstacle;
  /** Absent when the assertion compares with nothing. */
  readonly remember?: (params: Readonly<Record<string, unknown>>) => (context: CheckContext) => Promise<Json>;
  /** Absent when the assertion looks only when it is asked. */
  readonly follow?: (params: Readonly<Record<string, unknown>>) => (context: CheckContext) => Promise<Following>;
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
    stops: spec.stops ?? null,
    permissions: (raw) => spec.permissions?.(spec.params.parse(raw)) ?? [],
    obstacle: async (kube, raw, signal) => (await spec.obstacle?.(kube, spec.params.parse(raw), signal)) ?? null,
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

/** Looks for every expectation that compares with the start of the run; to be kept as `baseline.remembered`. */
export async function rememberAll(
  assertions: readonly Assertion[],
  expectations: readonly { readonly assertion: string; readonly params: Readonly<Record<string, unknown>> }[],
  context: CheckContext,
): Promise<Json> {
  const kept: Record<string, Json> = {};
  for (const { assertion: id, params } of expectations) {
    const assertion = assertions.find((candidate) => candidate.id === id);
    if (assertion?.remember === undefined) continue;
    kept[rememberedKey(id, assertion.params.parse(params))] ??= await assertion.remember(params)(context);
  }
  return kept;
}

/** What `rememberAll` kept for an assertion with these (parsed) parameters; undefined when nothing was. */
export function remembered(baseline: Json, id: string, params: Readonly<Record<string, unknown>>): Json | undefined {
  const kept = isObject(baseline) ? baseline["remembered"] : undefined;
  const key = rememberedKey(id, params);
  return isObject(kept) && Object.hasOwn(kept, key) ? kept[key] : undefined;
}

function rememberedKey(id: string, params: unknown): string {
  return `${id} ${stableStringify(params)}`;
}

/** One thing followed for each expectation of an assertion that follows; by `followedKey`. */
export async function followAll(
  assertions: readonly Assertion[],
  expectations: readonly { readonly assertion: string; readonly params: Readonly<Record<string, unknown>> }[],
  context: CheckContext,
): Promise<ReadonlyMap<string, Following>> {
  const followings = new Map<string, Following>();
  for (const { assertion: id, params } of expectations) {
    const assertion = assertions.find((candidate) => candidate.id === id);
    if (assertion?.follow === undefined) continue;
    const key = followedKey(id, assertion.params.parse(params));
    if (!followings.has(key)) followings.set(key, await assertion.follow(params)(context));
  }
  return followings;
}

/** What an expectation's following is found by. */
export function followedKey(id: string, params: unknown): string {
  return rememberedKey(id, params);
}
