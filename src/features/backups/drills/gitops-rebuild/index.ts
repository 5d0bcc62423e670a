import { z } from "zod";
import { runsKnownStore } from "../../../../core/application/state-sign.ts";
import {
  type Applier,
  appliedName,
  appliedOutside,
  findAppliers,
} from "../../../../core/backup/gitops.ts";
import { defineDrill, type ReadContext } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import type { Pod, Service } from "../../../../core/kube/objects.ts";
import type { Permission } from "../../../../core/kube/permission.ts";
import { isLive } from "../../../../core/kube/pod-status.ts";
import { selects } from "../../../../core/kube/service-selector.ts";
import { type Op, opPermissions } from "../../../../core/operations/index.ts";
import {
  acceptField,
  checkReach,
  REACH_PERMISSION,
} from "../../../../drills/shared/kube/deletion-reach.ts";
import { requireKube } from "../../../../drills/shared/kube/kube.ts";
import { findDeletable } from "../../../../drills/shared/kube/namespaces.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { ignoreField } from "../../core/restored.ts";
import { proveAllRestored, splitNameList, withinField } from "../shared/restored.ts";
import { refuseClosedWindows } from "./sync-windows.ts";

/** Allows for a namespace's pods to terminate gracefully. */
const DELETION_MS = 300_000;
/** A parameter needs a default, and no namespace can have this name. */
const UNNAMED = "NAMESPACE";

export const gitopsRebuild = defineDrill({
  id: "gitops-rebuild",
  scenario: "data",
  title: "Delete namespaces, rebuild them from git",
  summary:
    "Deletes namespaces with everything in them, and lets Argo CD or Flux recreate them. Lists each object that did not come back because it isn't in git. Not for production.",
  needs: ["kube"],
  blastRadius: "minority",
  watchers: ["workloads", "customers"],
  deletesObjects: true,
  params: z.strictObject({
    namespaces: z
      .string()
      .regex(new RegExp(`^(?:[a-z0-9][a-z0-9, -]*|${UNNAMED})$`), {
        error: "write names of namespaces, separated by commas",
      })
      .meta({ examples: ["shop"] })
      .describe("The namespaces to delete, separated by commas."),
    loseVolumes: z
      .boolean()
      .default(false)
      .describe(
        "Delete the namespaces even if they have volumes or stores. Their data is not restored.",
      ),
    accept: acceptField,
    ignore: ignoreField,
    within: withinField,
  }),
  effect:
    "The namespaces were deleted, every object exists again, and the workloads are available.",
  undoes: "Creates whatever is missing from a copy of the objects that Firedrill made just before.",
  proveAfter: "recover",
  proves: "event",
  effectWithinMs: 1_000,
  permissions: ({ namespaces }) => [
    REACH_PERMISSION,
    {
      verbs: ["get"],
      on: "appprojects.argoproj.io",
      purpose: say`check that no sync window blocks the rebuild`,
    },
    ...opPermissions({ op: "kube.rebuildFromGit" }),
    ...opPermissions({ op: "kube.bringObjectsBack" }),
    ...splitNameList(namespaces).flatMap((namespace): readonly Permission[] => [
      ...(["persistentvolumeclaims", "pods", "services"] as const).map(
        (on): Permission => ({
          verbs: ["list"],
          on,
          namespace,
          purpose: say`check that deleting the namespace deletes no data`,
        }),
      ),
      ...opPermissions({ op: "kube.wipeNamespace", name: namespace }),
    ]),
  ],
  prepare: async (context, { namespaces, loseVolumes, accept, within }) => {
    if (context.target.environment === "production")
      throw createError(
        "GUARD_REFUSED",
        say`Firedrill doesn't delete namespaces on production`,
        say`use a staging cluster that syncs from the same Git repository`,
      );
    if (namespaces === UNNAMED)
      throw createError(
        "GUARD_REFUSED",
        say`the playbook names no namespace`,
        say`name the one to delete, for example with --set namespace=shop`,
      );
    const places = [];
    for (const namespace of splitNameList(namespaces)) {
      const { uid = "" } = (await findDeletable(context, namespace)).metadata;
      if (!loseVolumes) {
        await refuseVolumes(context, namespace);
        await refuseStores(context, namespace);
      }
      const appliers = await requireAppliers(context, namespace);
      refusePendingChanges(appliers, splitNameList(namespaces), accept ?? []);
      await refuseClosedWindows(context, appliers, DELETION_MS + within);
      places.push({
        namespace,
        uid,
        appliers: appliers.map(({ name }) => name),
        file: `${context.target.snapshotDir}/${context.tag}.${namespace}.json`,
      });
    }
    const deleted = {
      namespaces: places.map(({ namespace }) => namespace),
      uids: places.map(({ uid }) => uid),
    };
    return { tag: context.tag, places, reach: await checkReach(context, deleted, accept) };
  },
  plan: ({ tag, places, reach }, { ignore, within }) => {
    const kept = places.map(({ namespace, file }) => ({ namespace, file }));
    const back = kept.map((place): Op => ({ op: "kube.bringObjectsBack", ...place }));
    return {
      breaks: [
        ...kept.map((place): Op => ({ op: "kube.keepObjects", ...place })),
        ...places.map(
          ({ namespace, uid }): Op => ({ op: "kube.wipeNamespace", name: namespace, uid }),
        ),
      ],
      recovers: [{ op: "kube.rebuildFromGit", tag, kept, ignore, timeoutMs: within }, ...back],
      undo: back,
      recoverWithinMs: within + places.length * DELETION_MS,
      undoWithinMs: 2 * DELETION_MS,
      cleanup: [],
      membersDown: [],
      notes: [
        ...places.map(
          ({ namespace, appliers }) => `${namespace} is applied by ${appliers.join(", ")}`,
        ),
        ...reach,
      ],
    };
  },
  fingerprint: async () => null,
  prove: (_before, _after, _state, evidence) => proveAllRestored(evidence),
});

async function refuseVolumes(context: ReadContext, namespace: string): Promise<void> {
  const { items } = await requireKube(context).list(
    "persistentvolumeclaims",
    { namespace },
    context.signal,
  );
  if (items.length === 0) return;
  const claims = abbreviateList(items.map(({ metadata }) => metadata.name));
  throw createError(
    "GUARD_REFUSED",
    say`deleting namespace "${namespace}" would destroy the data in its volume claims: ${claims}`,
    say`to accept losing the data in the volumes, set "loseVolumes" to true`,
  );
}

/** A store without a claim keeps its data in an emptyDir or in its container. */
async function refuseStores(context: ReadContext, namespace: string): Promise<void> {
  const kube = requireKube(context);
  const pods = await kube.list<Pod>("pods", { namespace }, context.signal);
  const services = await kube.list<Service>("services", { namespace }, context.signal);
  const stores = pods.items.filter(isLive).filter((pod) =>
    runsKnownStore({
      pods: [pod],
      services: services.items.filter((each) => selects(each, pod)),
    }),
  );
  if (stores.length === 0) return;
  const names = abbreviateList(stores.map(({ metadata }) => metadata.name));
  throw createError(
    "GUARD_REFUSED",
    say`deleting namespace "${namespace}" would destroy the data in the pods of its stores: ${names}`,
    say`to accept losing the data in the volumes, set "loseVolumes" to true`,
  );
}

async function requireAppliers(
  context: ReadContext,
  namespace: string,
): Promise<readonly Applier[]> {
  const all = await findAppliers(requireKube(context), [namespace], context.signal);
  const outside = all.filter(
    ({ object }) => object.metadata.namespace !== namespace && object.spec?.suspend !== true,
  );
  if (outside.length === 0)
    throw createError(
      "NOTHING_PICKED",
      say`namespace "${namespace}" is not managed by an Application, Kustomization or HelmRelease in another namespace`,
      say`name a namespace managed by Argo CD or Flux in this cluster, and resume any suspended sync`,
    );
  return outside;
}

/**
 * A sync applies the whole Application, so it would roll out changes pending in git or revert a
 * manual fix.
 */
function refusePendingChanges(
  appliers: readonly Applier[],
  namespaces: readonly string[],
  accept: readonly string[],
): void {
  for (const { name, object } of appliers) {
    const pending = appliedOutside(object, namespaces).filter(
      ({ status, requiresPruning }) => status === "OutOfSync" && requiresPruning !== true,
    );
    if (pending.length === 0 || accept.includes(name)) continue;
    throw createError(
      "GUARD_REFUSED",
      say`syncing ${name} would also apply pending changes elsewhere: ${abbreviateList(pending.map(appliedName))}`,
      say`sync the pending changes first, or accept them by adding this to the step: ${`accept: ["${name}"]`}`,
    );
  }
}
