// The runner's ways out of its process, apart from the target. A caller may pass its own.
// Each default is named where it is used, so that a run loads only those that it needs.

import type { findCommit } from "../features/runbooks/commit.ts";
import type { endBlocks, runBlock } from "../features/runbooks/run-block.ts";
import type { OpenSitePool } from "../features/sites/probes/databases.ts";
import type { startProbes } from "../probes/client.ts";
import type { drainProbe } from "../probes/service/drain.ts";
import type { placeProbe } from "../probes/service/place.ts";
import type { OperatingSystem } from "../util/os/types.ts";

export interface Adapters {
  readonly startProbes?: typeof startProbes;
  readonly placeProbe?: typeof placeProbe;
  readonly drainProbe?: typeof drainProbe;
  readonly openSitePool?: OpenSitePool;
  readonly readCpuWaitMs?: OperatingSystem["readCpuWaitMs"];
  readonly findCommit?: typeof findCommit;
  readonly runBlock?: typeof runBlock;
  readonly endBlocks?: typeof endBlocks;
}
