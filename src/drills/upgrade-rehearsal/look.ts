import type { ReadContext } from "../../core/drill.ts";
import { isNodeReady, type Node } from "../../core/kube/objects.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { componentsOf } from "../shared/component-view.ts";
import { kubeOf, LIST_WITHIN_MS } from "../shared/kube/kube.ts";

export type UpgradeSeen = {
  readonly nodes: { readonly [name: string]: { readonly kubelet: string | null; readonly ready: boolean; readonly cordoned: boolean } };
  /** Version reported by each API server; null if it reports none. */
  readonly servers: { readonly [name: string]: string | null };
  /** Version of each etcd member; null if it does not answer. */
  readonly etcd: { readonly [member: string]: string | null };
  readonly leader: string | null;
};

/** Reads the version of every component, and node readiness. */
export async function seeVersions(context: ReadContext): Promise<UpgradeSeen> {
  const kube = kubeOf(context);
  const view = await context.target.readState(context.signal);
  const { items } = await kube.list<Node>("nodes", { deadlineMs: LIST_WITHIN_MS }, context.signal);
  const servers = await Promise.all(
    componentsOf(view, "apiserver").map(async ({ name }) => {
      const asked = await kube.raw("/version", { server: name }, context.signal).catch(() => null);
      context.signal.throwIfAborted();
      const said = parseJson(asked?.body ?? "");
      const version = isObject(said) ? said["gitVersion"] : null;
      return [name, typeof version === "string" ? version : null] as const;
    }),
  );
  return {
    nodes: Object.fromEntries(
      items.map((node) => [
        node.metadata.name,
        {
          kubelet: node.status?.nodeInfo?.kubeletVersion ?? null,
          ready: isNodeReady(node),
          cordoned: node.spec?.unschedulable === true,
        },
      ]),
    ),
    servers: Object.fromEntries(servers),
    etcd: Object.fromEntries(view.members.map(({ name, answers, version }) => [name, answers ? version : null])),
    leader: view.leader,
  };
}
