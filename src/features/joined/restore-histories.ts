// Generated from ../index.ts by `npm run generate`. Don't edit.
import { restoreHistories as audit } from "../audit/adds/restore-histories.ts";

export const featureRestoreHistories = [...audit] as const;
