// The process on a node that holds packets: it takes them from a queue of the packet filter (NFQUEUE), and lets each go when its time has come. In
// user space, because the kernel's own way (netem) is missing from many kernels; in Perl, because it is on nodes where nothing else is.

import { readScript } from "../../../../system/read-script.ts";

/** Queues are tried from here on: "FD" in the upper byte, so that a queue of somebody else's is not met often. */
const FIRST_QUEUE = 0xfd00;
const QUEUES = 64;
/** Packets a queue holds before it lets everything pass. A second of 60,000 packets a second; etcd's windows are full long before. */
const QUEUE_PACKETS = 65_536;
/** What the median looks back on, ms: as the local target's. */
const HELD_WINDOW_MS = 2_000;
const HELD_SAMPLES = 1_024;
/** How often it writes down what it sees, ms. */
const TOLD_EVERY_MS = 250;

/**
 * Perl without any module outside of the smallest package of it. Arguments: folder, name, delay ms, jitter ms, bytes a second (0: unlimited), seconds
 * until it ends by itself. Binds a queue, leaves a child behind that serves it, and prints the queue's number; what goes wrong before is on standard
 * error with another exit code.
 *
 * The child keeps two files. NAME.set, written once before any packet can come: `DELAY JITTER RATE PID START QUEUE`, where START is field 22 of
 * /proc/PID/stat. NAME.seen, written anew while there is traffic: `HELD BYTES`, the median ms that packets were held over the last two seconds ("-"
 * without any) and how many bytes were let go. By SIGTERM it lets go what it holds and ends.
 *
 * Message types and attributes by number: include/uapi/linux/netfilter/nfnetlink_queue.h, nfnetlink.h and linux/netlink.h.
 */
export const HOLDER_PERL: string = readScript(import.meta.url, "delay-holder.pl", {
  QUEUE_PACKETS,
  FIRST_QUEUE,
  LAST_QUEUE: FIRST_QUEUE + QUEUES - 1,
  HELD_SAMPLES,
  MAX_HELD_SAMPLES: HELD_SAMPLES * 2,
  TOLD_EVERY_MS,
  HELD_WINDOW_MS,
});
