import type { restoreOperations } from "../../../src/core/operations/restores.ts";
import type { BackupInspection } from "../../../src/features/backups/core/inspection.ts";
import {
  type RestoreSummary,
  restoredItem,
  summarizeRestore,
} from "../../../src/features/backups/core/restored.ts";
import { goodInspection } from "../inspections.ts";
import { namespaceFakes } from "./namespaces.ts";
import { type Fakes, reachApi } from "./world.ts";

export function allBack(
  of: RestoreSummary["of"],
): RestoreSummary & { readonly inspection?: BackupInspection } {
  return {
    ...(of === "backup" && { inspection: goodInspection() }),
    ...summarizeRestore({ of, source: "fake", takenAt: null, tookMs: 1 }, [
      restoredItem("Deployment demo/web", "back"),
    ]),
  };
}

export const restoreFakes: Fakes<typeof restoreOperations> = {
  "kube.restoreVelero": ({ tag }, { plane }) => {
    reachApi(plane).put("namespaces", { metadata: { name: `firedrill-copy-${tag}` } });
    return allBack("backup");
  },
  "kube.discardVeleroCopy": ({ tag }, { plane }) => {
    reachApi(plane).drop("namespaces", undefined, `firedrill-copy-${tag}`);
    return {};
  },
  "kube.restoreCnpg": () => allBack("backup"),
  "kube.discardCnpgCopy": () => ({}),
  "kube.keepObjects": (op, world) =>
    namespaceFakes["etcd.keepNamespace"]({ ...op, op: "etcd.keepNamespace" }, world),
  "kube.rebuildFromGit": () => allBack("git"),
  "kube.bringObjectsBack": (op, world) =>
    namespaceFakes["etcd.bringNamespaceBack"]({ ...op, op: "etcd.bringNamespaceBack" }, world),
};
