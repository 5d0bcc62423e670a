// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { ResidueFinder } from "../../operations/kube/residue/finder.ts";
import { residueFinders as backups } from "../backups/adds/residue-finders.ts";

export const featureResidueFinders: readonly ResidueFinder[] = [...backups];
