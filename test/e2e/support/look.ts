// What `firedrill status` sees of the target `lab`, without starting a process for each look.
import type { ClusterView } from "../../../src/core/target/view.ts";
import { lookAtCluster } from "../../../src/runner/recheck.ts";
import { openLocal } from "../../../src/targets/local/open.ts";

/** Null when there is no such target, or nobody answers for it. */
export async function lookAtLab(home: string, signal: AbortSignal): Promise<ClusterView | null> {
  try {
    await using target = await openLocal({ home, name: "lab" }, signal);
    return await lookAtCluster(target, signal);
  } catch {
    return null;
  }
}
