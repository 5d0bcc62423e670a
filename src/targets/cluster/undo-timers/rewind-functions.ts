// Old etcd data back on several machines that cannot talk to one another. Old data must not meet a member that still runs on the new, and no API server
// may fill its caches from one. So each machine stops its own, and goes on once it has seen every other member's port refuse a connection.

import { FORCED_MARK } from "../../../nodes/layouts/own-paths.ts";
import { readScript } from "../../../system/read-script.ts";

/** How long a machine waits for the others' timers. */
const WAIT_S = 60;
/** It stays down this much longer, so that the others see it down too. */
const LINGER_S = 8;

/** Beside a forced cluster a port has to refuse this long: a k3s server that loses its quorum exits, and listens again some ten seconds later. */
const RESTART_S = 30;

/**
 * `dm_watch_members URL…` comes before the stops, `dm_await_members` after them, and `dm_rewind FUNCTION TAG` moves the data. When a member keeps running, a
 * machine whose etcd was held goes on: it is late, and the procedure never finished. One whose etcd was in service keeps its data: the procedure may have
 * finished, with this timer the only one that was not disarmed. Either way only one side has a quorum.
 *
 * That does not hold under the mark of operations/forced-cluster.ts. There a member waits for as long as it takes, unless those that run list all voters.
 * A control plane without a member starts meanwhile, and `dm_restart_after_late` clears its caches when the last member has stopped.
 */
export const REWIND_FUNCTIONS: string = readScript(import.meta.url, "rewind-functions.sh", {
  FORCED_REFUSALS: RESTART_S * 2,
  FORCED_MARK,
  WAIT_S,
  LINGER_S,
});
