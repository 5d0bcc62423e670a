import type { Drill } from "../../../core/drill.ts";
import { clusterRebuild } from "../drills/cluster-rebuild/index.ts";

export const drills: readonly Drill[] = [clusterRebuild];
