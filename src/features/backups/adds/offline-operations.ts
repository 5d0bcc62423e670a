import { backupOperations } from "../../../core/operations/backups.ts";
import type { OfflineOperations } from "../../../operations/offline/context.ts";
import { familyEntries } from "../../../operations/op-table.ts";
import { backupEntry } from "../targets/rehearsal/rehearse.ts";

export const offlineOperations: readonly OfflineOperations[] = [
  (context) => familyEntries(backupOperations, backupEntry(context)),
];
