import { z } from "zod";
import { defineAssertion } from "../../core/assertion.ts";
import { duration } from "../../core/fields.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { counted, say } from "../../text/say.ts";
import { monoMs, sleep } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";

/**
 * Shorter than etcd's default election timeout of 1 s, so that no election falls between two polls.
 */
const POLL_EVERY_MS = 250;

/** Asserts that no leader election takes place. */
export const etcdLeaderStable = defineAssertion({
  id: "etcd-leader-stable",
  title: "etcd's leader stays",
  summary:
    "Polls etcd four times a second, and checks that the leader and the raft term don't change.",
  needs: ["etcd"],
  params: z.strictObject({
    for: duration().prefault("3s").describe("How long the leader and the term must stay the same."),
  }),
  takesMs: (params) => params.for,
  check: async ({ target, signal }, { for: windowMs }) => {
    const startedMs = monoMs();
    const first = await target.readState(signal);
    const term = highestTerm(first);
    if (first.leader === null)
      return {
        ok: false,
        ...recordField("observed", say`no leader is recognized by a quorum of members`),
      };
    let polls = 1;
    for (let last = first; last.leader === null || monoMs() - startedMs < windowMs;) {
      await sleep(POLL_EVERY_MS, signal);
      last = await target.readState(signal);
      // The members may just have answered too slowly. If there was an election, a later poll shows
      // it in the term.
      if (last.leader === null) continue;
      polls += 1;
      const now = highestTerm(last);
      if (last.leader !== first.leader || now !== term) {
        return {
          ok: false,
          certain: true,
          ...recordField(
            "observed",
            say`leadership changed within ${formatDuration(monoMs() - startedMs)}: leader ${first.leader} to ${last.leader}, term ${term} to ${now}`,
          ),
        };
      }
    }
    return {
      ok: true,
      ...recordField(
        "observed",
        say`${first.leader} stayed leader in term ${term} for ${formatDuration(windowMs)} (checked ${counted(polls, "time")})`,
      ),
    };
  },
});

function highestTerm(view: ClusterView): number {
  return Math.max(0, ...view.members.map((member) => member.term ?? 0));
}
