// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { CreateTargetType } from "../../core/target/target-type.ts";
import { targetTypes as sites } from "../sites/adds/target-types.ts";

export const featureTargetTypes: readonly CreateTargetType[] = [...sites];
