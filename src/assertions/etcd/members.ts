import { z } from "zod";
import { defineAssertion } from "../../core/assertion.ts";
import { describeSplit, strayText } from "../../core/etcd/voters.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import { counted, type Message, say } from "../../text/say.ts";
import { memberProblem } from "../status.ts";

/** Asserts the number of members and their roles. */
export const etcdMembers = defineAssertion({
  id: "etcd-members",
  title: "etcd has its members",
  summary:
    "Counts voting members, learners and healthy members. A healthy member is running, responds, follows the leader and has no alarm.",
  needs: ["etcd"],
  onlyReads: true,
  params: z.strictObject({
    healthy: z
      .union([z.literal("all"), z.int().min(0)])
      .default("all")
      .describe("Expected number of healthy members: an exact number, or all."),
    voting: z
      .int()
      .min(0)
      .optional()
      .describe("Expected number of voting members, healthy or not. Not checked if omitted."),
    learners: z
      .int()
      .min(0)
      .default(0)
      .describe("Expected number of learners, which are members that don't vote yet."),
  }),
  check: async ({ target, signal }, { healthy, voting, learners }) => {
    const view = await target.readState(signal);
    const split = describeSplit(view);
    if (split !== null) return { ok: false, ...recordField("observed", split) };
    const { strays = [] } = view;
    const found = view.members.filter(({ id }) => id !== null);
    const listed = [...found, ...strays];
    const voters = listed.filter(({ learner }) => !learner);
    const learning = listed.filter(({ learner }) => learner);
    const problems = [
      ...found.flatMap((member) => memberProblem(member, view.leader) ?? []),
      ...strays.filter(({ answers }) => !answers).map(strayText),
    ];
    const well = listed.length - problems.length;
    const enough = healthy === "all" ? listed.length : healthy;
    const ok =
      listed.length > 0 &&
      well === enough &&
      (voting === undefined || voters.length === voting) &&
      learning.length === learners;
    const seen: Message = say`${well} of ${counted(listed.length, "member")} healthy, ${voters.length} voting, ${counted(learning.length, "learner")}`;
    if (ok) return { ok, ...recordField("observed", seen) };
    const asked = { seen, healthy: healthy === "all" ? say`all` : String(healthy), learners };
    const expected: Message =
      voting === undefined
        ? say`${asked.seen}; expected ${asked.healthy} healthy, ${counted(asked.learners, "learner")}`
        : say`${asked.seen}; expected ${asked.healthy} healthy, ${voting} voting, ${counted(asked.learners, "learner")}`;
    return { ok, ...recordField("observed", joinClauses(expected, ...problems)) };
  },
});
