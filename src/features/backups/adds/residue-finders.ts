import { findFences } from "../operations/velero/fence.ts";

export const residueFinders = [findFences];
