// Finds what exists only on a given set of nodes, and is therefore lost if they fail together.

import type { PersistentVolume } from "../../core/data/persistent-volume.ts";
import type { ReadContext } from "../../core/drill.ts";
import { quorumSize } from "../../core/etcd/quorum.ts";
import { votingMembers } from "../../core/etcd/voters.ts";
import { selectorMatches } from "../../core/kube/label-selector.ts";
import { isDaemonSetPod } from "../../core/kube/node-bound-pods.ts";
import type { Node, Pod, Service } from "../../core/kube/objects.ts";
import type { Permission } from "../../core/kube/permission.ts";
import { podOwnerName } from "../../core/kube/pod-owner.ts";
import { selects } from "../../core/kube/service-selector.ts";
import { isWorkloadPod } from "../../core/records/reach.ts";
import type { AtRisk } from "../../core/target/at-risk.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { counted, type Message, oneOrMany, say } from "../../text/say.ts";
import { componentsWithRole } from "../shared/component-view.ts";
import { LIST_WITHIN_MS, requireKube } from "../shared/kube/kube.ts";
import type { NodesInventory } from "../shared/nodes.ts";

/** Maximum rows per kind; a zone of a large cluster has thousands. */
const MAX_ROWS = 15;

/** Permissions needed to find what is at risk. */
export const AT_RISK_PERMISSIONS: readonly Permission[] = (
  ["pods", "services", "persistentvolumes"] as const
).map((on) => ({
  verbs: ["list"],
  on,
  purpose: say`find what runs only on these nodes`,
}));

interface Objects {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly services: readonly Service[];
  readonly volumes: readonly PersistentVolume[];
}

/** Lists the objects that `findAtRisk` needs. */
export async function listRiskInputs(context: ReadContext): Promise<Objects> {
  const kube = requireKube(context);
  const query = { deadlineMs: LIST_WITHIN_MS };
  const [nodes, pods, services, volumes] = await Promise.all([
    kube.list<Node>("nodes", query, context.signal),
    kube.list<Pod>("pods", query, context.signal),
    kube.list<Service>("services", query, context.signal),
    kube.list<PersistentVolume>("persistentvolumes", query, context.signal),
  ]);
  return { nodes: nodes.items, pods: pods.items, services: services.items, volumes: volumes.items };
}

/**
 * Lists etcd members and API servers (if whole machines are lost), then the entry points, workloads
 * and volumes that exist only on these nodes. Pure.
 */
export function findAtRisk(
  lost: readonly string[],
  machines: { readonly view: ClusterView; readonly inventory: NodesInventory } | null,
  objects: Objects,
): readonly AtRisk[] {
  return [
    ...(machines === null ? [] : controlPlaneRows(machines.view, machines.inventory)),
    ...workloadRows(lost, objects),
    ...capRows(say`volume`, volumeRows(lost, objects)),
  ];
}

function controlPlaneRows(
  view: ClusterView,
  { members, ready }: NodesInventory,
): readonly AtRisk[] {
  const { all: voters, up } = votingMembers(view);
  const down = voters.filter((name) => members.includes(name) || !up.includes(name)).length;
  const there = voters.filter((name) => members.includes(name)).length;
  const servers = componentsWithRole(view, "apiserver");
  const left = servers.filter(
    (server) => server.ready === true && !ready.includes(server.name),
  ).length;
  const kept = voters.length - down >= quorumSize(voters.length);
  return [
    ...row(there, say`etcd`, members, say`${there} of ${counted(voters.length, "voting member")}`, [
      // Other faults may be in, so only the blast radius can say that the quorum is kept.
      kept ? say`their votes are lost` : say`quorum is LOST: no writes`,
    ]),
    ...row(
      ready.length,
      say`API servers`,
      ready,
      say`${ready.length} of ${counted(servers.length, "API server")}`,
      [left === 0 ? say`no Kubernetes API` : say`${left} left`],
    ),
  ];
}

function row(
  count: number,
  what: Message,
  names: readonly string[],
  there: Message,
  [fate]: readonly [Message],
): readonly AtRisk[] {
  return count === 0 ? [] : [{ what, name: names.join(", "), there, fate }];
}

/**
 * Workloads whose ready pods are all on the lost nodes. DaemonSets normally run everywhere, so they
 * are listed only as entry points.
 */
function workloadRows(lost: readonly string[], { pods, services }: Objects): readonly AtRisk[] {
  const outside = services.filter(
    ({ spec }) => spec?.type === "LoadBalancer" || spec?.type === "NodePort",
  );
  const owned = Map.groupBy(pods.filter(isWorkloadPod), podOwnerName);
  const rows = [...owned].flatMap(
    ([name, mine]): readonly { readonly isEntry: boolean; readonly stands: AtRisk }[] => {
      if (!mine.every(({ spec }) => lost.includes(spec?.nodeName ?? ""))) return [];
      const isEntry = mine.some(
        (pod) => hasHostPort(pod) || outside.some((service) => selects(service, pod)),
      );
      if (!isEntry && mine[0] !== undefined && isDaemonSetPod(mine[0])) return [];
      const there: Message = say`${oneOrMany(mine.length, "its only ready pod", "all # ready pods")}`;
      const what: Message = isEntry ? say`client entry point` : say`workload`;
      return [
        {
          isEntry,
          stands: {
            what,
            name,
            there,
            fate: isEntry
              ? say`external clients can't reach it`
              : say`the workload is down until its pods run elsewhere`,
          },
        },
      ];
    },
  );
  const of = (wanted: boolean): readonly AtRisk[] =>
    rows.filter(({ isEntry }) => isEntry === wanted).map(({ stands }) => stands);
  return [...capRows(say`client entry point`, of(true)), ...capRows(say`workload`, of(false))];
}

/** Claims used by pods on the lost nodes. */
function volumeRows(lost: readonly string[], { nodes, pods, volumes }: Objects): readonly AtRisk[] {
  const others = nodes.filter(({ metadata }) => !lost.includes(metadata.name));
  const used = Map.groupBy(
    pods
      .filter(({ spec }) => lost.includes(spec?.nodeName ?? ""))
      .flatMap((pod) =>
        (pod.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
          claim === undefined ? [] : [`${pod.metadata.namespace ?? ""}/${claim.claimName}`],
        ),
      ),
    (claim) => claim,
  );
  return [...used].map(([name, { length: count }]) => {
    const volume = volumes.find(
      ({ spec }) => `${spec?.claimRef?.namespace ?? ""}/${spec?.claimRef?.name ?? ""}` === name,
    );
    const terms = volume?.spec?.nodeAffinity?.required?.nodeSelectorTerms;
    const canMove =
      terms === undefined ||
      others.some(({ metadata }) => terms.some((term) => selectorMatches(term, metadata.labels)));
    return {
      what: say`volume`,
      name,
      there: say`used by ${counted(count, "pod")}`,
      fate: canMove
        ? say`the volume can't move until the node recovers or is marked as out of service`
        : say`no other node can attach the volume`,
    };
  });
}

function capRows(what: Message, rows: readonly AtRisk[]): readonly AtRisk[] {
  const sorted = rows.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const more = rows.length - MAX_ROWS;
  if (more <= 0) return sorted;
  return [...sorted.slice(0, MAX_ROWS), { what, name: "…", there: say`${more} more`, fate: "" }];
}

function hasHostPort({ spec }: Pod): boolean {
  return (spec?.containers ?? []).some(({ ports = [] }) =>
    ports.some(({ hostPort }) => hostPort !== undefined && hostPort > 0),
  );
}
