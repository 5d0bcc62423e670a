// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { ResultPart } from "../../api/result-part.ts";
import { resultParts as applications } from "../applications/adds/result-parts.ts";
import { resultParts as gate } from "../gate/adds/result-parts.ts";

export const featureResultParts: readonly ResultPart[] = [...applications, ...gate];
