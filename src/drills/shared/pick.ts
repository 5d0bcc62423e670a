// Picks victims among the members that are up. A member that is already down stays down and counts against quorum.

import { errorOf } from "../../core/errors.ts";
import { electorateOf, missingVotes } from "../../core/etcd/voters.ts";
import { isRole, pickMembers, quorumOf } from "../../core/kube/selector.ts";
import { inOne } from "../../core/records/recorded.ts";
import type { ClusterView, MemberView } from "../../core/target/view.ts";
import { say } from "../../text/say.ts";

/** Whether the member is running and not frozen. It may still not answer. */
export function isUp(member: MemberView): boolean {
  return member.running && !member.paused;
}

/** Voting members that a drill can act on, up or not. */
export function votersOf(view: ClusterView): readonly MemberView[] {
  return view.members.filter((member) => !member.learner && member.unlisted !== true);
}

/** How many voting members may still go down before quorum is lost; negative when it is lost already. */
export function spareVoters(view: ClusterView): number {
  const { all, up } = electorateOf(view);
  return up.length - quorumOf(all.length);
}

/** Like `pickMembers`, but only among members that are up. `minority` and `majority` allow for those already down. */
export function pickUp(view: ClusterView, selector: string, random: () => number): readonly MemberView[] {
  const up: ClusterView = { ...view, members: view.members.filter(isUp) };
  if (selector === "minority") return take(up, spareVoters(view), false, selector, random);
  if (selector === "majority") return take(up, spareVoters(view) + 1, true, selector, random);
  if (isRole(selector)) return pickMembers(up, selector, random);
  const named = pickMembers(view, selector, random);
  if (named.every(isUp)) return named;
  throw errorOf(
    "NOTHING_PICKED",
    say`"${selector}" is already down`,
    say`undo the step that took it down first, or use a role: roles pick only members that run`,
  );
}

/** The single member that a role or name selects. Throws if it selects several. */
export function pickOne(view: ClusterView, selector: string, random: () => number): MemberView {
  const picked = pickUp(view, selector, random);
  const [only] = picked;
  if (only !== undefined && picked.length === 1) return only;
  throw errorOf(
    "NOTHING_PICKED",
    say`"${selector}" stands for ${picked.length} members, this drill takes one`,
    say`use leader, follower, one, learner or a member's name`,
  );
}

function take(up: ClusterView, count: number, leaderFirst: boolean, selector: string, random: () => number): readonly MemberView[] {
  const leader = votersOf(up).find((member) => member.name === up.leader);
  const picked: MemberView[] = leaderFirst && leader !== undefined && count > 0 ? [leader] : [];
  let rest = votersOf(up).filter((member) => member !== leader);
  while (picked.length < count && rest.length > 0) {
    const [next] = pickMembers({ ...up, members: rest }, "one", random);
    if (next === undefined) break;
    picked.push(next);
    rest = rest.filter((member) => member !== next);
  }
  if (picked.length === 0 || picked.length < count) {
    const running = votersOf(up).length;
    const why = selector === "minority" ? say`losing one more would lose quorum` : say`quorum is lost already`;
    throw errorOf(
      "NOTHING_PICKED",
      say`"${selector}" fits no member now: ${running} voting members are up`,
      inOne(why, ...missingVotes(up)),
    );
  }
  return picked.toSorted((a, b) => (a.name < b.name ? -1 : 1));
}
