// The assertion `events`, which counts Kubernetes events since the run began.
import { z } from "zod";
import { defineAssertion, readRemembered } from "../core/assertion.ts";
import type { KubeClient } from "../core/kube/client.ts";
import type { KubeEvent } from "../core/kube/objects.ts";
import { isFiredrillObject } from "../core/kube/run-namespace.ts";
import { recordField } from "../core/records/recorded.ts";
import { abbreviateList } from "../text/lists.ts";
import { type Message, say, type Text } from "../text/say.ts";
import { isObject, type Json } from "../util/json.ts";
import { withKube } from "./kube-read.ts";

const ID = "events";

interface Filter {
  readonly reason?: string | undefined;
  readonly type?: string | undefined;
  readonly involvedKind?: string | undefined;
  readonly involvedName?: string | undefined;
  readonly namespace?: string | undefined;
}

/** Asserts on the Kubernetes events emitted during the run. */
export const events = defineAssertion({
  id: ID,
  title: "Events since the run began",
  summary:
    "Counts Kubernetes events since the run began, including repeats of older events. Firedrill's own canaries are ignored. If neither atLeast nor atMost is set, any matching event fails the check.",
  needs: ["kube"],
  params: z.strictObject({
    reason: z
      .string()
      .min(1)
      .optional()
      .describe("Only this reason, for example FailedScheduling."),
    type: z.enum(["Warning", "Normal"]).optional().describe("Only this type."),
    involvedKind: z
      .string()
      .min(1)
      .optional()
      .describe("Only about objects of this kind, for example Pod."),
    involvedName: z.string().min(1).optional().describe("Only about the object of this name."),
    namespace: z.string().min(1).optional().describe("Only in this namespace."),
    atLeast: z.int().min(1).optional().describe("Minimum number of events."),
    atMost: z.int().min(0).optional().describe("Maximum number of events."),
  }),
  permissions: ({ namespace }) => [
    { verbs: ["list"], on: "events", namespace, purpose: say`count events` },
  ],
  remember: async ({ target, signal }, params): Promise<Json> => {
    if (target.kube === null) return null;
    const found = await listEvents(target.kube, params, signal);
    return Object.fromEntries(found.map((event) => [eventUid(event), countOccurrences(event)]));
  },
  check: (context, params) =>
    withKube(context, async (kube) => {
      const found = await listEvents(kube, params, context.signal);
      const what = describeFilter(params);
      if (context.baseline === null)
        return {
          ok: true,
          ...recordField(
            "observed",
            say`${what} are readable; only events during the run will be counted`,
          ),
        };
      const before = readRemembered(context.baseline, ID, params);
      if (!isObject(before))
        return {
          ok: false,
          unclear: true,
          ...recordField("observed", say`${what} were not read when the run began`),
        };
      const fresh = found.flatMap((event) => {
        const known = before[eventUid(event)];
        const times = countOccurrences(event) - (typeof known === "number" ? known : 0);
        return times > 0 ? [{ event, times }] : [];
      });
      const count = fresh.reduce((sum, { times }) => sum + times, 0);
      const { atLeast } = params;
      const atMost = params.atMost ?? (atLeast === undefined ? 0 : undefined);
      const tooFew = atLeast !== undefined && count < atLeast;
      const tooMany = atMost !== undefined && count > atMost;
      const counted: Message = say`${count} ${describeFilter(params, count === 1)} since the run began`;
      const low: Message = tooFew ? say`${counted}, at least ${atLeast} expected` : counted;
      const seen: Message = tooMany ? say`${low}, at most ${String(atMost)} allowed` : low;
      return {
        ok: !tooFew && !tooMany,
        ...recordField("observed", fresh.length === 0 ? seen : say`${seen}: ${examples(fresh)}`),
      };
    }),
});

async function listEvents(
  kube: KubeClient,
  filter: Filter,
  signal: AbortSignal,
): Promise<readonly KubeEvent[]> {
  const fields = [
    ["reason", filter.reason],
    ["type", filter.type],
    ["involvedObject.kind", filter.involvedKind],
    ["involvedObject.name", filter.involvedName],
  ].flatMap(([field, value]) => (value === undefined ? [] : [`${field}=${value}`]));
  const query = {
    ...(filter.namespace === undefined ? {} : { namespace: filter.namespace }),
    ...(fields.length === 0 ? {} : { fieldSelector: fields.join(",") }),
  };
  const { items } = await kube.list<KubeEvent>("events", query, signal);
  return items.filter((event) => filter.namespace !== undefined || !isFiredrillObject(event));
}

/**
 * Number of occurrences. Legacy events use `count`, events.k8s.io uses `series`, and a one-off
 * event has neither.
 */
function countOccurrences(event: KubeEvent): number {
  return Math.max(1, event.count ?? 0, event.series?.count ?? 0);
}

function eventUid(event: KubeEvent): string {
  return event.metadata.uid ?? event.metadata.name;
}

function describeFilter(
  { reason, type, involvedKind, involvedName, namespace }: Filter,
  isSingular = false,
): Message {
  const kind = [type, reason].filter((part) => part !== undefined).join(" ");
  const about = [involvedKind, involvedName].filter((part) => part !== undefined).join(" ");
  const singular: Message = kind === "" ? say`event` : say`${kind} event`;
  const plural: Message = kind === "" ? say`events` : say`${kind} events`;
  const ofKind = isSingular ? singular : plural;
  const events: Message = about === "" ? ofKind : say`${ofKind} about ${about}`;
  return namespace === undefined ? events : say`${events} in namespace "${namespace}"`;
}

function examples(fresh: readonly { readonly event: KubeEvent; readonly times: number }[]): Text {
  const byReason = Map.groupBy(fresh, ({ event }) => event.reason ?? "no reason");
  const texts = [...byReason].map(([reason, of]) => {
    const times = of.reduce((sum, each) => sum + each.times, 0);
    const { involvedObject, message = "" } = of[0]?.event ?? {};
    const about = [involvedObject?.kind, involvedObject?.name]
      .filter((part) => part !== undefined)
      .join(" ");
    return `${times} ${reason} (${about === "" ? "" : `${about}: `}${message.slice(0, 120)})`;
  });
  return abbreviateList(texts, 3);
}
