import type { backupOperations } from "../../../src/core/operations/backups.ts";
import type { rebuildOperations } from "../../../src/core/operations/rebuild.ts";
import { finding, QUESTIONS } from "../../../src/features/backups/core/inspection.ts";
import { sha256 } from "../../../src/util/digest.ts";
import { goodInspection, goodRebuild } from "../inspections.ts";
import { allBack } from "./restores.ts";
import type { Fakes } from "./world.ts";

export const backupFakes: Fakes<typeof backupOperations> = {
  "backup.rehearse": (op) => ({
    source: op.from,
    takenAt: null,
    sizeBytes: 1,
    sha256: sha256(op.from),
    revision: 7,
    keys: 3,
    steps: [],
    servedInMs: 1,
    problem: null,
    inspection: goodInspection({ kind: "etcd" }),
  }),
  "backup.restoreDatabase": () => allBack("backup"),
  "backup.discard": () => ({}),
};

const rebuilt = () => ({ rebuild: goodRebuild() });

export const rebuildFakes: Fakes<typeof rebuildOperations> = {
  "rebuild.prepare": () => ({
    inspection: goodInspection({
      kind: "etcd",
      findings: QUESTIONS.map((question) => finding(question, "yes", "it is")),
    }),
  }),
  "rebuild.build": rebuilt,
  "rebuild.check": rebuilt,
  "rebuild.discard": () => ({}),
};
