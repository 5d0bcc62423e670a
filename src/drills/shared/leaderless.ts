// Who of etcd is without service when some members no longer reach each other.
import { areApart, type Pair } from "../../core/etcd/partition.ts";
import { electorateOf } from "../../core/etcd/voters.ts";
import { quorumOf } from "../../core/kube/selector.ts";
import type { ClusterView, MemberView } from "../../core/target/view.ts";
import { isUp } from "./pick.ts";

type Leaderless = {
  /** Members that run and reach no leader. While none is elected yet, those that the least fortunate election leaves out. */
  readonly losing: readonly string[];
  /** Some member can lead a quorum. */
  readonly someKeep: boolean;
  /** Members that reach a quorum, and do not reach each other: with one more member down, that may cost the quorum. */
  readonly membersApart: readonly Pair[];
};

/** A leader that still reaches a quorum both ways stays. Otherwise whoever does may be elected. */
export function leaderlessWith(view: ClusterView, pairs: readonly Pair[]): Leaderless {
  const up = view.members.filter(isUp);
  const voters = electorateOf(view);
  const leftBy = (leader: string): readonly MemberView[] => up.filter(({ name }) => areApart(pairs, leader, name));
  const votesFor = (leader: string): number => voters.up.filter((name) => !areApart(pairs, leader, name)).length;
  const able = voters.up.filter((name) => votesFor(name) >= quorumOf(voters.all.length));
  const leaders = able.filter((name) => name === view.leader);
  const [most = up] = (leaders.length > 0 ? leaders : able).map(leftBy).toSorted((a, b) => b.length - a.length);
  return {
    losing: most.map(({ name }) => name),
    someKeep: able.length > 0,
    membersApart: pairs.filter(
      ([one, other], index) => able.includes(one) && able.includes(other) && !areApart(pairs.slice(0, index), one, other),
    ),
  };
}

/**
 * Members left without service that still follow somebody, by whom each believes to lead: themselves, one whom the others have left, or one whom they
 * cannot hear (`deaf`). Who can hear the leader goes on following it, although nothing that it says arrives there.
 */
export function followWrongly(
  believes: Readonly<Record<string, string | null>>,
  leader: string | null,
  deaf: (name: string, leader: string) => boolean,
): readonly string[] {
  return Object.entries(believes).flatMap(([name, followed]) =>
    followed !== null && (followed === name || followed !== leader || deaf(name, followed)) ? [name] : [],
  );
}
