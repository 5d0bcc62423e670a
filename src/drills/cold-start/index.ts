// The drill `cold-start`, which powers the whole cluster off and on, and reports how it comes back.
import { z } from "zod";
import { defineDrill, type ReadContext } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { duration } from "../../core/fields.ts";
import { RUN_LABEL } from "../../core/kube/client.ts";
import { isMirrorPod } from "../../core/kube/node-bound-pods.ts";
import type { Pod, Service } from "../../core/kube/objects.ts";
import type { Permission } from "../../core/kube/permission.ts";
import { podOwnerName } from "../../core/kube/pod-owner.ts";
import { isPodHealthy } from "../../core/kube/pod-status.ts";
import { selects } from "../../core/kube/service-selector.ts";
import { WEBHOOK_CONFIGURATIONS, type WebhookConfiguration } from "../../core/kube/webhooks.ts";
import { type Op, opPermissions } from "../../core/operations/index.ts";
import type { ReturningWorkload } from "../../core/operations/power.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { abbreviateList, joinTexts } from "../../text/lists.ts";
import { counted, type Message, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { isObject, type Json } from "../../util/json.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { LIST_WITHIN_MS, requireKube } from "../shared/kube/kube.ts";
import { nodesInventory, refuseSecondOff, waitForAllRecovery } from "../shared/nodes.ts";
import { powerLoss, switchOff } from "../shared/power.ts";
import { unproved } from "../shared/unproved.ts";

/** Each machine's boot ID, which changes on every start. */
type Boots = { readonly [node: string]: string | null };

const READ_PERMISSIONS: readonly Permission[] = (
  ["pods", "services", ...WEBHOOK_CONFIGURATIONS] as const
).map((on) => ({
  verbs: ["list"],
  on,
  purpose: say`list the workloads that must recover, and anything that could block their recovery`,
}));

/** Powers off all machines at once, then powers them on again. */
export const coldStart = defineDrill({
  id: "cold-start",
  scenario: "power",
  title: "Switch everything off, and start from cold",
  summary:
    "Powers off every machine in the cluster at once, powers them on again, and reports the order in which etcd, API servers, nodes and workloads recover. For anything that stays down it names the cause, such as a webhook that rejects its own pods.",
  needs: ["kube", "nodePower"],
  blastRadius: "majority",
  params: z.strictObject({
    how: powerLoss,
    within: duration()
      .default(600_000)
      .describe(
        "Time limit for recovery, counted from power-on. Anything still down after that fails the run.",
      ),
  }),
  effect: "Each machine has restarted.",
  undoes:
    "Powers on every machine. Fail-closed webhooks that have no running backend are set to fail open until their pods are back.",
  permissions: () => [
    ...READ_PERMISSIONS,
    ...(
      [
        "wait.apiReady",
        "wait.nodesReady",
        "wait.returned",
        "kube.openUnanswered",
        "kube.closeOpened",
      ] as const
    ).flatMap((op) => opPermissions({ op })),
  ],
  proveAfter: "recover",
  proves: "event",
  prepare: async (context) => {
    const view = await context.target.readState(context.signal);
    const machines = (view.machines ?? []).filter(({ power }) => power === "running");
    refuseSecondOff(view, ...machines.map(({ name }) => name));
    refuseBroken(view);
    const nodes = machines.filter(({ isNode }) => isNode !== false).map(({ name }) => name);
    return {
      machines: machines.map(({ name }) => name),
      standing: nodesInventory(view, nodes),
      tag: context.tag,
      ...(await listExpectedRecovery(context)),
    };
  },
  plan: ({ machines, standing, tag, workloads, webhooks }, { within, how }) => {
    const switchOn = machines.map((node): Op => ({ op: "node.power", node, how: "start" }));
    const back: Op = {
      op: "wait.returned",
      nodes: [...standing.nodes],
      workloads: [...workloads],
      webhooks: [...webhooks],
      timeoutMs: within,
    };
    const [answers, ...nodes] = waitForAllRecovery(standing);
    return {
      breaks: machines.map((node) => switchOff(node, how)),
      recovers: [...switchOn, back],
      undo: [
        ...switchOn,
        ...(answers === undefined ? [] : [answers]),
        ...nodes.filter(({ op }) => op === "wait.apiReady"),
        { op: "kube.openUnanswered", tag },
        ...nodes.filter(({ op }) => op !== "wait.apiReady"),
        back,
        { op: "kube.closeOpened", tag },
      ],
      undoWithinMs: UNDO_MS + within,
      cleanup: [],
      membersDown: standing.members,
      componentsDown: standing.components,
      nodesDown: standing.nodes,
      nodesState: "down",
    };
  },
  fingerprint: async (context): Promise<Boots> => {
    const { machines = [] } = await context.target.readState(context.signal);
    return Object.fromEntries(machines.map(({ name, boot }) => [name, boot]));
  },
  prove: (before, after, { machines }, evidence) => {
    const [was, is] = [asFingerprint<Boots>(before), asFingerprint<Boots>(after)];
    const same = machines.filter((name) => is[name] == null || is[name] === was[name]);
    if (same.length > 0) return unproved(say`not restarted: ${abbreviateList(same)}`);
    return {
      proved: true,
      ...recordField(
        "because",
        say`${counted(machines.length, "machine")} lost power together; order of recovery: ${describeRecoveryOrder(evidence)}`,
      ),
    };
  },
});

/**
 * Machines start in sequence where their addresses depend on the order, and the container engine is
 * slow to respond.
 */
const UNDO_MS = 900_000;

/**
 * A cold start would repair anything that was already broken, and the undo could not restore that
 * state.
 */
function refuseBroken({ members, kube }: ClusterView): void {
  const broken = [...members, ...(kube?.components ?? [])]
    .filter(({ running, paused }) => !running || paused)
    .map(({ name }) => name);
  if (broken.length > 0)
    throw createError(
      "NOT_STEADY",
      say`already down before the drill: ${abbreviateList(broken)}`,
      say`repair these nodes first, or choose other nodes`,
    );
}

type ExpectedRecovery = {
  readonly workloads: readonly ReturningWorkload[];
  readonly webhooks: readonly { readonly name: string; readonly answeredBy: string }[];
};

/**
 * Lists the long-running workloads that have ready pods, and the backends of fail-closed webhooks.
 */
async function listExpectedRecovery(context: ReadContext): Promise<ExpectedRecovery> {
  const kube = requireKube(context);
  const query = { deadlineMs: LIST_WITHIN_MS };
  const [pods, services, ...configurations] = await Promise.all([
    kube.list<Pod>("pods", query, context.signal),
    kube.list<Service>("services", query, context.signal),
    ...WEBHOOK_CONFIGURATIONS.map((resource) =>
      kube.list<WebhookConfiguration>(resource, query, context.signal),
    ),
  ]);
  const standing = pods.items.filter(
    (pod) => isPodHealthy(pod) && !isMirrorPod(pod) && !isShortLived(pod),
  );
  const findBackends = (namespace: string, name: string): readonly string[] => {
    const service = services.items.find(
      ({ metadata }) => metadata.namespace === namespace && metadata.name === name,
    );
    const fits = service && standing.find((pod) => selects(service, pod));
    return fits === undefined ? [] : [podOwnerName(fits)];
  };
  const closed = configurations.flatMap(({ items }) =>
    items.flatMap(({ webhooks = [] }) =>
      webhooks.filter(({ failurePolicy }) => failurePolicy !== "Ignore"),
    ),
  );
  return {
    workloads: [...Map.groupBy(standing, podOwnerName)]
      .map(([name, { length }]) => ({ name, pods: length }))
      .toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    webhooks: closed.flatMap(({ name, clientConfig }) => {
      const service = clientConfig?.service;
      return service === undefined
        ? []
        : findBackends(service.namespace, service.name).map((answeredBy) => ({ name, answeredBy }));
    }),
  };
}

/** Jobs and the run's own probe pods. */
function isShortLived({ metadata }: Pod): boolean {
  return (
    metadata.labels?.[RUN_LABEL] !== undefined ||
    metadata.ownerReferences?.some(({ kind }) => kind === "Job") === true
  );
}

function describeRecoveryOrder(evidence: readonly Json[]): Text {
  const waited = evidence.findLast((each) => isObject(each) && Array.isArray(each["order"]));
  const order =
    isObject(waited) && Array.isArray(waited["order"])
      ? waited["order"].filter((each) => isObject(each))
      : [];
  const last = (what: string) => order.findLast((each) => each["what"] === what);
  const part = (what: Text, found: ReturnType<typeof last>): readonly Message[] =>
    found === undefined ? [] : [say`${what} after ${formatDuration(Number(found["afterMs"]))}`];
  const workload = last("workload");
  return joinTexts([
    ...part("etcd", last("etcd")),
    ...part(say`API servers`, last("apiservers")),
    ...part(say`nodes`, last("node")),
    ...part(say`the last workload, ${String(workload?.["name"])},`, workload),
  ]);
}
