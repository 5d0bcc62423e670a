// Entry point of the relay's thread. In the runner's own, each fsync of the journal would hold up
// the probes' requests.
import { setPriority } from "node:os";
import { parentPort, workerData } from "node:worker_threads";
import { listenToParent } from "../../../util/thread.ts";
import type { RelaySettings } from "./container.ts";
import { runNearEnd } from "./near-end.ts";

try {
  // As for the probes. The docker command inherits it.
  setPriority(-10);
} catch {
  // Needs root. Without it, a busy machine shows up as time that was not sampled.
}

// The thread's exit closes the far end's standard input, which ends its container.
listenToParent();
await runNearEnd(workerData as RelaySettings, (news) => parentPort?.postMessage(news, []));
