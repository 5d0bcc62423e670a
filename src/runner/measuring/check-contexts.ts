// The state before the first fault, and what was tracked since, for the checks of one target.

import { type CheckContext, followAll, followedKey, rememberAll } from "../../core/assertion.ts";
import {
  type Expectation,
  type Playbook,
  type Registry,
  stepExpectations,
} from "../../core/playbook.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { Json } from "../../util/json.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { followKeys, type KeyFollower } from "./follow-keys.ts";

export interface CheckContexts extends AsyncDisposable {
  /** Null unless a check compares keys. */
  readonly keys: KeyFollower | null;
  readonly get: (
    expectation: Expectation,
    outputs: ReadonlyMap<string, Json>,
  ) => Omit<CheckContext, "signal">;
}

/**
 * Reads the first state for each check, and starts its watch. Call this before Firedrill's writers
 * start, so that later comparisons use the original data.
 */
export async function openCheckContexts(
  {
    playbook,
    registry,
    target,
    runId,
    before,
  }: {
    readonly playbook: Playbook;
    readonly registry: Registry;
    readonly target: Target;
    readonly runId: string;
    readonly before?: CheckContext["before"];
  },
  view: ClusterView,
  signal: AbortSignal,
): Promise<CheckContexts> {
  const expectations = [
    ...playbook.steadyState,
    ...playbook.method.flatMap(stepExpectations),
    ...playbook.after.expect,
  ];
  const first = { target, signal, runId, before, baseline: null, output: () => undefined };
  const revision = Math.max(0, ...view.members.map((member) => member.revision ?? 0));
  const comparesKeys = expectations.some(({ assertion, params }) =>
    registry.assertions.find(({ id }) => id === assertion)?.comparesKeys(params),
  );
  await using opening = resourceStack();
  const keys = comparesKeys ? opening.use(followKeys(target.etcd, revision)) : null;
  const baseline: Json = {
    leader: view.leader,
    terms: Object.fromEntries(view.members.map((member) => [member.name, member.term])),
    members: view.members.map(({ name, id }) => ({ name, id })),
    revision,
    remembered: await rememberAll(registry.assertions, expectations, first),
  };
  const followings = await followAll(registry.assertions, expectations, first);
  const stopKeys = opening.keep();
  return {
    keys,
    get: (expectation, outputs) => {
      const context = {
        target,
        runId,
        baseline,
        before,
        output: (step: string) => outputs.get(step),
        readKeyHistory: keys?.read,
      };
      const assertion = registry.assertions.find(({ id }) => id === expectation.assertion);
      const following =
        assertion &&
        followings.get(followedKey(assertion.id, assertion.params.parse(expectation.params)));
      if (following === undefined) return context;
      // A getter, so that a polled expectation sees new events.
      return {
        ...context,
        get followed() {
          return following.seen();
        },
      };
    },
    [Symbol.asyncDispose]: async () => {
      await stopKeys();
      for (const following of followings.values()) await following[Symbol.asyncDispose]();
    },
  };
}
