import { RESTORE_CALLS } from "../operations/ops.ts";

export const kubeCalls = [RESTORE_CALLS];
