// The `workloads` setting of the drill `change`, which measures the change as an upgrade.

import { parseSelection } from "../../core/application/selection.ts";
import { readTemplates } from "../../core/application/templates.ts";
import type { Proof, ReadContext } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { isStuck, listChanged, listUnfinished } from "../../core/operations/workloads.ts";
import { recordField } from "../../core/records/recorded.ts";
import { abbreviateList } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import { requireKube } from "../shared/kube/kube.ts";
import { unproved } from "../shared/unproved.ts";

/** The fields of `kube.awaitRollouts` that come from the cluster. */
export type Watched = {
  readonly workloads: string;
  readonly namespaces?: string[];
  readonly before: { id: string; digest: string; uids: string[] }[];
};

/** Reads the templates before the change. Throws NOTHING_PICKED if a name matches no workload. */
export async function readWatched(context: ReadContext, workloads: string): Promise<Watched> {
  const kube = requireKube(context);
  const templates = await readTemplates(kube, workloads, context.signal);
  const [unmatched] = parseSelection(workloads).listUnmatched(templates.map(({ name }) => name));
  if (unmatched !== undefined || templates.length === 0)
    throw createError(
      "NOTHING_PICKED",
      say`"${unmatched ?? workloads}" matches no Deployment, StatefulSet or DaemonSet`,
      say`set "workloads" to those that the command upgrades`,
    );
  return {
    workloads,
    ...(kube.namespaces && { namespaces: [...kube.namespaces] }),
    before: templates.map(({ id, digest, pods }) => ({
      id,
      digest,
      uids: pods.map(({ metadata }) => metadata.uid ?? ""),
    })),
  };
}

export function proveRollouts(evidence: Json): Proof {
  const [changed, unfinished] = [listChanged(evidence), listUnfinished(evidence)];
  if (changed.length === 0)
    return unproved(
      say`the command changed no pod template, so no upgrade was measured; deploy another version, or raise changeWithin if a controller applies it later`,
    );
  const stuck = unfinished.find(isStuck);
  if (stuck !== undefined)
    return {
      ...unproved(say`the new pods of ${stuck.workload} did not become steady`),
      failed: true,
    };
  const unplaced = unfinished.find(({ reason }) => reason === "unschedulable");
  if (unplaced !== undefined)
    return {
      ...unproved(
        say`the cluster has no room for a new pod of ${unplaced.workload}: ${unplaced.message}`,
      ),
      failed: true,
    };
  if (unfinished[0] !== undefined)
    return unproved(
      say`old pods of ${unfinished[0].workload} still run; resume its rollout if that is paused, or raise rolloutWithin`,
    );
  const because = say`replaced the pods of ${abbreviateList(changed, 5)}`;
  return { proved: true, ...recordField("because", because) };
}
