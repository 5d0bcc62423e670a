// Drafts the storage classes and shared volumes that kind lacks.

import { say } from "../../../text/say.ts";
import type { Entry, PodEntry } from "../deploy/missing/manifests.ts";
import { KIND_CLASS, listOpenClaims } from "../deploy/missing/storage.ts";
import type { DraftPart } from "./part.ts";

export function draftStorage(entries: readonly Entry[], pods: readonly PodEntry[]): DraftPart {
  const claims = listOpenClaims(entries, pods);
  const known = new Set([
    "",
    KIND_CLASS,
    ...entries.flatMap(({ kind, name }) => (kind === "StorageClass" ? name : [])),
  ]);
  const names = claims.flatMap(({ className, sharedMode }) =>
    known.has(className) || sharedMode ? [] : className,
  );
  const classes = [...new Set(names)].map((name) => ({
    guess: say`that a folder on one node will do for the storage class "${name}"`,
    comment:
      "A folder on one node, like kind's own class. A pod with such a volume can't move to another node.",
    object: {
      apiVersion: "storage.k8s.io/v1",
      kind: "StorageClass",
      metadata: { name },
      provisioner: "rancher.io/local-path",
      volumeBindingMode: "WaitForFirstConsumer",
    },
  }));
  const shared = [...Map.groupBy(claims, ({ pod, name }) => `${pod.namespace}-${name}`)].flatMap(
    ([id, [claim]]) => {
      if (claim?.name === undefined || claim.sharedMode === undefined) return [];
      const { name, className, pod } = claim;
      return {
        guess: say`that pods on different nodes need not see each other's files in the claim "${name}"`,
        comment: `Guessed: each node has its own folder, so pods on different nodes don't share the files of "${name}".`,
        object: {
          apiVersion: "v1",
          kind: "PersistentVolume",
          metadata: { name: `stand-in-${id}` },
          spec: {
            claimRef: { namespace: pod.namespace, name },
            storageClassName: className,
            accessModes: ["ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany"],
            capacity: { storage: "1Pi" },
            // Any user may write there.
            hostPath: { path: "/var/tmp" },
          },
        },
      };
    },
  );
  const objects = [...classes, ...shared];
  return { objects, guesses: objects.map(({ guess }) => guess) };
}
