export { type Op, opSchema, opsSchema } from "./operations/index.ts";
export type { LinkState } from "./operations/network.ts";
export type { ReturningWorkload } from "./operations/power.ts";
export type { Packing } from "./operations/snapshots.ts";
