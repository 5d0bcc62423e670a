import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { recordField } from "../../core/records/recorded.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { identities, prepareDown, proveDown, undoDown, waitFor } from "../shared/processes.ts";
import { canReadWithQuorum } from "../shared/reads.ts";
import { unproved } from "../shared/unproved.ts";

type Fingerprint = {
  readonly processes: { readonly [member: string]: string };
  readonly leader: string | null;
  readonly reads: boolean;
};

/** Takes down a majority of the members, so that the rest lose quorum. */
export const etcdQuorumLoss = defineDrill({
  id: "etcd-quorum-loss",
  scenario: "component",
  title: "Lose etcd's quorum",
  summary:
    "Takes down the smallest majority of members, including the leader. Writes and quorum reads fail, in etcd and in the Kubernetes API, until enough members return. An API server whose own member survives still answers from its watch cache. Shows how clients behave without etcd, and how fast they recover.",
  needs: ["etcd", "etcdProcess"],
  blastRadius: "majority",
  goal: "come-back",
  params: z.strictObject({
    how: z
      .enum(["kill", "term"])
      .default("kill")
      .describe(
        "kill sends SIGKILL, as in a power cut. term sends SIGTERM, as in a careless rolling restart.",
      ),
  }),
  effect: "The victims' processes are gone, no leader is known, and a linearizable read fails.",
  undoes: "Restarts the members, and waits until they respond and have a leader.",
  proveAfter: "break",
  proves: "state",
  prepare: (context) => prepareDown(context, "majority"),
  plan: (state, { how }) => ({
    breaks: state.members.map((member) => ({ op: "member.stop", member, how })),
    recovers: [],
    undo: [
      ...undoDown({ ...state, hadLeader: false }),
      ...waitFor(state.members, state.hadLeader, true),
    ],
    cleanup: [],
    membersDown: state.members,
    componentsDown: state.servers,
  }),
  fingerprint: async (context, state): Promise<Fingerprint> => {
    const view = await context.target.readState(context.signal);
    return {
      processes: identities(view, state.members),
      leader: view.leader,
      reads: await canReadWithQuorum(context.target.etcd, context.signal),
    };
  },
  prove: (before, after, state) => {
    const was = asFingerprint<Fingerprint>(before);
    const is = asFingerprint<Fingerprint>(after);
    const down = proveDown(was.processes, is.processes, state);
    if (!down.proved) return down;
    if (is.leader !== null) return unproved(say`${is.leader} is still seen as leader`);
    if (is.reads) return unproved(say`a linearizable read still works`);
    if (!was.reads)
      return unproved(say`linearizable reads were already failing, so nothing changed`);
    return {
      proved: true,
      ...recordField(
        "because",
        say`${down.message ?? down.because}; no leader, and a linearizable read fails`,
      ),
    };
  },
});
