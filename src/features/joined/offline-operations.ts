// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { OfflineOperations } from "../../operations/offline/context.ts";
import { offlineOperations as backups } from "../backups/adds/offline-operations.ts";

export const featureOfflineOperations: readonly OfflineOperations[] = [...backups];
