// API servers that do not answer although they could: nothing that is put back through the API can be, and nothing in it is seen.

import { errorText } from "../../core/errors.ts";
import type { KubeComponentView } from "../../core/kube/client.ts";
import { waitForApiServers } from "../../core/operations/processes.ts";
import type { Residue, Target } from "../../core/target/target.ts";
import { type ClusterView, memberOf } from "../../core/target/view.ts";
import type { Text } from "../../text/say.ts";

/** Those that are down or frozen while the etcd under them answers, each with the operations that mend it. One without its etcd is never ready. */
export async function silentApiServers(target: Target, signal: AbortSignal): Promise<readonly Residue[]> {
  if (target.kube === null) return [];
  const [view, residue] = await Promise.all([target.readState(signal), target.residue([], signal)]);
  const able = new Set(withEtcd(view).map(({ name }) => name));
  return residue.filter(({ kind, fix }) => kind.startsWith("component-") && fix.some((op) => "component" in op && able.has(op.component)));
}

/** Waits until every API server that runs over an etcd that answers is ready. Why some are not; null when all are. */
export async function untilApiReady(target: Target, signal: AbortSignal): Promise<Text | null> {
  if (target.kube === null) return null;
  const waiting = withEtcd(await target.readState(signal)).filter(({ running, paused, ready }) => running && !paused && ready !== true);
  if (waiting.length === 0) return null;
  try {
    await target.perform(waitForApiServers(waiting.map(({ name }) => name)), signal);
    return null;
  } catch (error) {
    signal.throwIfAborted();
    return errorText(error);
  }
}

function withEtcd(view: ClusterView): readonly KubeComponentView[] {
  return (view.kube?.components ?? []).filter(
    ({ role, etcd }) => role === "apiserver" && (etcd.length === 0 || etcd.some((member) => memberOf(view, member)?.answers === true)),
  );
}
