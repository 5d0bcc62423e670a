// Generated from ../index.ts by `npm run generate`. Don't edit.
import { progressLines as applications } from "../applications/adds/progress-lines.ts";
import { progressLines as backups } from "../backups/adds/progress-lines.ts";
import { progressLines as predictions } from "../predictions/adds/progress-lines.ts";
import { progressLines as runbooks } from "../runbooks/adds/progress-lines.ts";
import { progressLines as sites } from "../sites/adds/progress-lines.ts";

export const featureProgressLines = [...applications, ...backups, ...predictions, ...runbooks, ...sites] as const;
