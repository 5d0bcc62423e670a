// Restores the user's objects and data through the Kubernetes API, as a copy beside the original or
// from git.
import { z } from "zod";
import { type Message, say } from "../../text/say.ts";
import { APPLIERS } from "../backup/gitops.ts";
import {
  COMPARED_RESOURCES,
  COPY_MODES,
  cnpgPlace,
  databaseCheck,
} from "../backup/restore-options.ts";
import type { KubeSubject, KubeVerb, Permission } from "../kube/permission.ts";
import { execPermissions } from "../kube/pod-output.ts";
import { operation, tag } from "./define.ts";
import { hasResidue } from "./undone.ts";

const name = z.string().min(1);
const timeoutMs = z.number().positive();
const ignore = z.array(z.string());
const ADMISSION = ["validatingadmissionpolicies", "validatingadmissionpolicybindings"] as const;

function permissionsOn(
  purpose: Message,
  namespace: string | undefined,
  verbs: readonly KubeVerb[],
  ...subjects: readonly KubeSubject[]
): Permission[] {
  return subjects.map((on) => ({ verbs, on, namespace, purpose }));
}

export const restoreOperations = [
  /**
   * Creates fenced scratch namespaces, has Velero restore into them, and compares them with the
   * backup's object list.
   */
  operation("kube.restoreVelero", {
    role: "change",
    /**
     * `velero` is Velero's namespace. Empty `namespaces` means everything in the backup except
     * system namespaces.
     */
    data: {
      tag,
      velero: name,
      from: name,
      namespaces: z.array(name),
      workloads: z.enum(COPY_MODES),
      image: name,
      storageClass: name.optional(),
      ignore,
      timeoutMs,
    },
    permissions: ({ velero, workloads }) => {
      const [purpose, comparing] = [
        say`restore a Velero backup alongside the live workloads`,
        say`compare a backup with the live objects in the cluster`,
      ];
      return [
        ...permissionsOn(
          purpose,
          velero,
          ["list"],
          "backups.velero.io",
          "podvolumerestores.velero.io",
          "datadownloads.velero.io",
        ),
        ...permissionsOn(
          purpose,
          velero,
          ["get"],
          "backupstoragelocations.velero.io",
          "schedules.velero.io",
        ),
        // For a location with caCertRef.
        { verbs: ["get"], on: "secrets", namespace: velero, purpose, optional: true },
        ...permissionsOn(
          purpose,
          velero,
          ["create", "get"],
          "restores.velero.io",
          "downloadrequests.velero.io",
          "serverstatusrequests.velero.io",
        ),
        ...permissionsOn(purpose, velero, ["create"], "configmaps"),
        ...permissionsOn(
          purpose,
          undefined,
          ["create"],
          "namespaces",
          "resourcequotas",
          "networkpolicies",
        ),
        ...permissionsOn(
          purpose,
          undefined,
          ["list"],
          "pods",
          "persistentvolumeclaims",
          "persistentvolumes",
          "storageclasses",
          "events",
        ),
        ...permissionsOn(say`fence the copy`, undefined, ["create"], ...ADMISSION, "pods"),
        ...(workloads === "isolated"
          ? permissionsOn(purpose, undefined, ["get", "delete"], "pods")
          : []),
        ...(workloads === "open"
          ? []
          : permissionsOn(purpose, undefined, ["get", "create"], "pods/exec")),
        ...permissionsOn(comparing, undefined, ["get"], "namespaces"),
        ...COMPARED_RESOURCES.map(
          (on): Permission => ({
            verbs: ["list"],
            on,
            purpose: comparing,
            ...(on === "secrets" && { optional: true }),
          }),
        ),
        // For a bucket that only has an address inside the cluster.
        ...permissionsOn(purpose, undefined, ["get"], "services"),
        ...permissionsOn(purpose, undefined, ["list"], "endpointslices"),
        ...permissionsOn(purpose, undefined, ["get", "create"], "pods/portforward"),
      ];
    },
    part: "backup",
  }),
  /** Stops that restore and deletes everything that it created. */
  operation("kube.discardVeleroCopy", {
    role: "undo",
    data: { tag, velero: name },
    permissions: ({ velero }) => {
      const purpose = say`delete the restored copy`;
      return [
        ...permissionsOn(purpose, velero, ["get", "delete"], "restores.velero.io"),
        ...permissionsOn(purpose, velero, ["delete"], "configmaps"),
        ...permissionsOn(
          purpose,
          velero,
          ["list", "patch"],
          "podvolumerestores.velero.io",
          "datadownloads.velero.io",
        ),
        ...permissionsOn(purpose, undefined, ["list", "get", "delete"], "namespaces"),
        ...permissionsOn(purpose, undefined, ["list", "delete"], ...ADMISSION, "pods"),
        ...permissionsOn(purpose, undefined, ["list", "patch", "delete"], "persistentvolumes"),
        ...permissionsOn(
          purpose,
          undefined,
          ["list", "delete"],
          "volumesnapshotcontents.snapshot.storage.k8s.io",
        ),
      ];
    },
    undone: {
      place: "api",
      problems: (op, observed) =>
        hasResidue(observed, "copy", op) ? [say`the restored copy still exists`] : [],
    },
  }),
  /**
   * Has CloudNativePG recover a single-instance Cluster from another's newest backup, and queries
   * it.
   */
  operation("kube.restoreCnpg", {
    role: "change",
    data: { tag, from: name, ...databaseCheck, timeoutMs },
    permissions: ({ from = "" }) => {
      const [purpose, { namespace }] = [
        say`restore a copy of a database alongside the live database`,
        cnpgPlace(from),
      ];
      return [
        ...permissionsOn(
          purpose,
          namespace,
          ["list"],
          "backups.postgresql.cnpg.io",
          "scheduledbackups.postgresql.cnpg.io",
          "services",
        ),
        ...permissionsOn(purpose, namespace, ["get"], "pods/log"),
        ...permissionsOn(purpose, namespace, ["get", "create"], "clusters.postgresql.cnpg.io"),
        ...execPermissions(namespace),
      ];
    },
    part: "backup",
  }),
  operation("kube.discardCnpgCopy", {
    role: "undo",
    data: { tag, namespace: name },
    permissions: ({ namespace }) => [
      ...permissionsOn(
        say`delete the restored copy`,
        namespace,
        ["delete"],
        "clusters.postgresql.cnpg.io",
      ),
      ...permissionsOn(
        say`delete the restored copy`,
        namespace,
        ["list"],
        "persistentvolumeclaims",
      ),
    ],
    undone: null,
  }),
  /** Saves a namespace's objects to a file that only its owner can read. */
  operation("kube.keepObjects", {
    role: "change",
    data: { namespace: name, file: name },
    permissions: ({ namespace }) =>
      permissionsOn(say`keep a copy of a namespace's objects`, namespace, ["list"], "*.*"),
    part: null,
  }),
  /**
   * Has Argo CD or Flux sync these namespaces, waits until their workloads are available, and
   * compares them with the saved copy.
   */
  operation("kube.rebuildFromGit", {
    role: "change",
    data: {
      tag,
      kept: z.array(z.strictObject({ namespace: name, file: name })),
      ignore,
      timeoutMs,
    },
    permissions: () =>
      permissionsOn(
        say`trigger an Argo CD or Flux sync`,
        undefined,
        ["list", "patch"],
        ...APPLIERS,
      ),
    part: null,
  }),
  /**
   * After any deletion finishes, recreates the saved objects that are missing and removes the file.
   * Does nothing without the file.
   */
  operation("kube.bringObjectsBack", {
    role: "undo",
    data: { namespace: name, file: name },
    // Cluster-wide, because a Role inside the namespace would be deleted with it.
    permissions: () => [
      ...permissionsOn(
        say`put a namespace's objects back`,
        undefined,
        ["get", "list", "watch", "create"],
        "*.*",
      ),
      ...permissionsOn(
        say`put a namespace's objects back`,
        undefined,
        ["bind", "escalate"],
        "roles",
        "clusterroles",
      ),
    ],
    undone: null,
  }),
] as const;
