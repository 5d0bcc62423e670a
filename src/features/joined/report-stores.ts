// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { ReportStore } from "../../app/report-store.ts";
import { reportStores as offsite } from "../offsite/adds/report-stores.ts";

export const featureReportStores: readonly ReportStore[] = [...offsite];
