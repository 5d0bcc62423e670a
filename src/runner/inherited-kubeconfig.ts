// Refuses commands whose inherited kubeconfig would take them to another cluster than the target.

import { createError } from "../core/errors.ts";
import { listClusters } from "../core/sites/sites.ts";
import { readContextServer } from "../probes/context-server.ts";
import { say } from "../text/say.ts";
import { listInheriting, type PlaybookContext, resolveSurroundings } from "./surroundings.ts";

/** A command with one of these options chooses its cluster itself. */
const NAMES_CLUSTER = /--(?:context|kube-context|kubeconfig)\b/;

/** Throws GUARD_REFUSED unless the shell's context has the address of the target's API, or a site's. */
export async function requireTargetContext(drilled: PlaybookContext): Promise<void> {
  const { playbook, target, shell } = drilled;
  if (listInheriting(playbook).every((each) => NAMES_CLUSTER.test(JSON.stringify(each)))) return;
  const apis = listClusters(target).flatMap((each) => each.connection().kube ?? []);
  if (apis.length === 0) return;
  const wanted = new Set([
    ...apis.flatMap(({ front, servers }) => [front, ...servers.map(({ url }) => url)]),
    ...(await Promise.all(apis.map((api) => readContextServer(api.kubeconfig, api.context)))),
  ]);
  const kubeconfig = resolveSurroundings(drilled, "").shellKubeconfig;
  // Helm prefers its own variable to the current context.
  for (const context of new Set([null, shell?.env["HELM_KUBECONTEXT"] || null])) {
    const found = await readContextServer(kubeconfig, context);
    if (found !== null && wanted.has(found)) continue;
    throw createError(
      "GUARD_REFUSED",
      say`inheritKubeconfig would run commands with your shell's context, whose server (${found ?? "-"}) is not the target's (${apis.map(({ front }) => front).join(", ")})`,
      say`switch to the target's context with kubectl config use-context; if you mean another cluster, name it in the command with --context or --kube-context`,
    );
  }
}
