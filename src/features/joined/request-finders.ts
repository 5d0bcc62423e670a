// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { RequestFinder } from "../../probes/service/application.ts";
import { requestFinders as applications } from "../applications/adds/request-finders.ts";

export const featureRequestFinders: readonly RequestFinder[] = [...applications];
