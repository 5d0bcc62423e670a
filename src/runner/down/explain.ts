// Reads why workloads and nodes are down, and whether their webhooks wait for each other.
import type { KubeClient } from "../../core/kube/client.ts";
import {
  eventTimeMs,
  findCondition,
  type Node,
  type Service,
  type Workload,
} from "../../core/kube/objects.ts";
import { readClues } from "../../core/kube/read-clues.ts";
import { type Cause, findCause, quote } from "../../core/kube/shortage-cause.ts";
import { findFailClosedWebhooks } from "../../core/kube/webhooks.ts";
import { describeDown } from "../../core/records/down.ts";
import { findCycle } from "../../core/target/refused-pods.ts";
import { say, type Text } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { memoize } from "../../util/memoize.ts";
import type { Shortage } from "./read.ts";
import { describeNewSelector } from "./services.ts";

/** Bounds the load on a cluster that is in trouble already. */
const MAX_EXPLAINED = 50;
const CLOCK_SKEW_MS = 60_000;

export interface Down extends Shortage {
  readonly text: Text;
  readonly hasCause: boolean;
  /** Only a change to a webhook can bring it back. */
  readonly isDeadlocked: boolean;
}

interface Examined extends Shortage {
  readonly cause: Cause | null;
  /** The fail-closed webhooks that it should answer, if it has no pod left. */
  readonly serves: readonly string[];
}

/**
 * Finds each shortage's cause, unless it can't be read. Deadlocks come first, then whatever is down
 * completely.
 */
export async function explainShortages(
  kube: KubeClient,
  shortages: readonly Shortage[],
  sinceMs: number,
  signal: AbortSignal,
): Promise<readonly Down[]> {
  const readOnce = memoize((namespace: string) => readClues(kube, { namespace }, signal));
  const examine = async ({ was, object }: Shortage): Promise<Omit<Examined, keyof Shortage>> => {
    if (was.kind === "nodes") {
      const message = findCondition(object as Node, "Ready")?.message;
      return { cause: message === undefined ? null : { text: quote(message) }, serves: [] };
    }
    if (was.kind === "services")
      return { cause: { text: describeNewSelector(was, object as Service) }, serves: [] };
    const workload = object as Workload;
    const { pods, events: all } = (await readOnce(workload.metadata.namespace ?? ""))(workload);
    const events = all.filter((event) => eventTimeMs(event) >= sinceMs - CLOCK_SKEW_MS);
    const cause = findCause({ workload, wanted: workload.spec?.replicas ?? was.had, pods, events });
    if (cause?.webhook === undefined || pods?.length !== 0) return { cause, serves: [] };
    const closed = await orUnknown(findFailClosedWebhooks(workload, kube, signal));
    return { cause, serves: (closed ?? []).flatMap(({ webhooks }) => webhooks) };
  };
  const all: Examined[] = [];
  for (const each of shortages.toSorted((a, b) => a.has - b.has))
    all.push({
      ...each,
      ...(all.length < MAX_EXPLAINED ? await examine(each) : { cause: null, serves: [] }),
    });
  const cycle = findDeadlock(all);
  return all
    .map(({ was, has, object, cause }): Down => {
      const isDeadlocked = cause?.webhook !== undefined && cycle.includes(was.name);
      const why = isDeadlocked
        ? say`its pods must pass webhook "${cause.webhook}", which can't answer without them. Set that webhook's failurePolicy to Ignore until they run, then exempt namespace "${object.metadata.namespace ?? ""}" with a namespaceSelector`
        : (cause?.text ?? null);
      return {
        was,
        has,
        object,
        text: describeDown(was, has, why),
        hasCause: why !== null,
        isDeadlocked,
      };
    })
    .toSorted((a, b) => Number(b.isDeadlocked) - Number(a.isDeadlocked));
}

function findDeadlock(all: readonly Examined[]): readonly string[] {
  const refused = all.flatMap(({ was, cause }) =>
    cause?.webhook === undefined ? [] : [[was.name, cause.webhook] as const],
  );
  const webhooks = all.flatMap(({ was, serves }) =>
    serves.map((name) => ({ name, answeredBy: was.name })),
  );
  return findCycle(new Map(refused), webhooks) ?? [];
}
