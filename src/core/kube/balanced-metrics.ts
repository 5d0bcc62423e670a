// An address is not a process: behind a load balancer, another start time means another server, with a history of its own.
import { type Message, say } from "../../text/say.ts";

/** The only API server's name where Firedrill knows just the clients' address. Servers that it reaches directly have a suffix. */
export const BALANCED_SERVER = "apiserver";

export const OTHER_SERVER: Message = say`another server answered at this address, so the counters cannot be compared`;

/** All at once, because a balancer chooses for each connection and reads in turn would share one. */
export function readSeveral<T>(read: () => Promise<T>): Promise<readonly T[]> {
  return Promise.all(Array.from({ length: 4 }, read));
}

/** Whether growth since the first read is known: it is the same process, or one that started later. All in Unix seconds. */
export function isComparable(
  first: { readonly startedAt: number | undefined; readonly readAt: number },
  startedAt: number | undefined,
): boolean {
  return startedAt === first.startedAt || (startedAt !== undefined && startedAt >= first.readAt - START_PRECISION_S);
}

/** Start times are derived from the boot time, which /proc gives in whole seconds. */
const START_PRECISION_S = 1;
