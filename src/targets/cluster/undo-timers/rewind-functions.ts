// Restores old etcd data on several machines that can't coordinate. A member must not go back to a
// copy after it has rejoined the others, and no API server may keep its caches. So each machine stops
// its own member, and continues once every other member's port has refused a connection.

import { readScript } from "../../../system/read-script.ts";

/** Maximum wait for the other machines' timers. */
const WAIT_S = 60;
/** A member stays down this much longer, so that the others see it down too. */
const LINGER_S = 8;

/**
 * `dm_watch_members URL…` runs before the stops, `dm_await_members` after them, and
 * `dm_rewind FUNCTION TAG` moves the data. No restored member runs while a timer holds these calls
 * (runner/undo/no-return.ts), so a member that keeps running has its old data. A machine whose etcd
 * was held then continues, and one whose etcd was in service keeps the data that it ran on.
 */
export const REWIND_FUNCTIONS: string = readScript(import.meta.url, "rewind-functions.sh", {
  WAIT_S,
  LINGER_S,
});
