// Handles the operations of runbook drills, in which Firedrill breaks etcd or a certificate and
// hands the repair over to people. Each undo first checks what they have done, so that it never
// overwrites their repair.

import { createError } from "../../../../core/errors.ts";
import { DAMAGE_COPIES, placedSnapshot } from "../../../../core/etcd/damage-copies.ts";
import type { handOverOperations } from "../../../../core/operations/hand-over.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import type { Residue } from "../../../../core/target/target.ts";
import { findMember } from "../../../../core/target/view.ts";
import { needsNodeSpace, needsPrograms } from "../../../../nodes/access/node-needs.ts";
import { commandOn, queryNode } from "../../../../nodes/access/run-script.ts";
import {
  HANDED_OVER,
  KEPT_CERTIFICATES,
  OWN,
  RETIRED_COPIES,
} from "../../../../nodes/layouts/own-paths.ts";
import { needsNothing } from "../../../../operations/op-table.ts";
import { say } from "../../../../text/say.ts";
import { monoMs } from "../../../../util/clock.ts";
import { poll } from "../../../../util/poll.ts";
import type { ClusterContext } from "../../context.ts";
import { describeEphemeral } from "../../inspect/weak-spots.ts";
import { refreshMember } from "../../repaired-members.ts";
import { stoppedMember } from "../data/index.ts";
import { needsData } from "../data/needs-data.ts";
import {
  byGuardian,
  type Family,
  type Leftovers,
  type OperationNames,
  type Perform,
} from "../family.ts";
import { needsStartWith } from "../processes/index.ts";
import { certificateEntries } from "./certificate.ts";
import { type SalvageTools, salvage } from "./salvage.ts";
import { callOnMember } from "./scripts.ts";

const ELECTIONS_MS = 20_000;
const TAKE_BACK = `rm -f ${HANDED_OVER}/fd-etcd; rmdir ${HANDED_OVER} ${OWN} 2>/dev/null || true`;
const IF_DATA = `dm_if_data() { [ -s "$fd_data/member/snap/db" ] || { echo "its data is gone"; return 1; }; "$@" || return; ${TAKE_BACK}; }`;

export function handOverFamily(
  context: ClusterContext,
  perform: Perform,
): Family<OperationNames<typeof handOverOperations>> {
  const { memberOf, layout } = context;
  const keeper = (member: string) => layout.etcd.keeper(memberOf(member));
  const on = (member: string, command: string): string =>
    commandOn(memberOf(member).machine, command);
  const calling = (name: string) => ({
    perform: async (
      op: { readonly member: string; readonly tag?: string },
      signal: AbortSignal,
    ) => {
      await callOnMember(context, op, name, signal);
      return { node: memberOf(op.member).machine.name };
    },
    needs: needsNothing,
    undoTimer: byGuardian,
  });
  return {
    operations: {
      "member.unhold": {
        ...calling("hand_over_member"),
        describe: ({ member }) =>
          `let people start ${member}; a static pod's manifest stays missing`,
      },
      "member.startWithData": {
        perform: async ({ member }, signal) => {
          await refreshMember(memberOf(member), context, signal);
          const { machine, dataDir } = memberOf(member);
          const hasData =
            (await queryNode(machine, '[ -s "$1/member/snap/db" ]', [dataDir], {}, signal))
              .exitCode === 0;
          if (hasData || findMember(await context.readState(signal), member)?.answers === true) {
            const started = await perform({ op: "member.start", member }, signal);
            await machine.access.script(TAKE_BACK, [], {}, signal);
            return started;
          }
          throw createError(
            "DATA_DIR_UNUSABLE",
            say`"${member}" stays down: its data is gone, so starting it could create an empty cluster`,
            say`finish the runbook, then run firedrill recover`,
          );
        },
        describe: ({ member }) => `${keeper(member).describeStart()} (if it still has data)`,
        needs: ({ member }) => [...keeper(member).needs, needsData(memberOf(member), context)],
        undoTimer: ({ op, member }) => {
          const { machine, undoTimer } = keeper(member);
          const call = (argv: readonly string[]) => [
            { node: machine.name, what: `${op} ${member}`, argv: ["dm_if_data", ...argv] },
          ];
          return {
            calls: call(undoTimer.start),
            waits: undoTimer.wait === null ? [] : call(undoTimer.wait),
          };
        },
      },
      "data.mark": {
        perform: async (op, signal) => {
          const done = await calling("mark_data").perform(op, signal);
          if (op.snapshot !== undefined)
            await memberOf(op.member).machine.access.sendFile(
              op.snapshot,
              placedSnapshot(op.tag),
              signal,
            );
          return done;
        },
        describe: ({ member, tag, snapshot }) =>
          `mark the data and settings of ${member}${snapshot === undefined ? "" : `, and copy the snapshot to ${placedSnapshot(tag)}`}`,
        needs: ({ member }) => [
          needsData(memberOf(member), context),
          needsPrograms(memberOf(member).machine, ["cmp", "cksum", "curl"], say`copy etcd's data`),
        ],
        undoTimer: byGuardian,
      },
      "data.damage": {
        perform: async (op, signal) => {
          await stoppedMember(op.member, context, signal);
          return calling("damage_data").perform(op, signal);
        },
        describe: ({ member, tag }) =>
          on(
            member,
            `cp -a ${memberOf(member).dataDir}/member ${DAMAGE_COPIES}/${tag}; overwrite its database and log; let etcd try to start`,
          ),
        needs: ({ member }) => {
          const { machine, dataDir } = memberOf(member);
          return [
            needsNodeSpace(machine, OWN, say`copy etcd's data`, (size) => 2 * size, [
              `${dataDir}/member`,
            ]),
          ];
        },
        undoTimer: byGuardian,
      },
      "data.salvage": {
        perform: (op, signal) => salvage(op, salvageTools(context, perform, op.tag, signal)),
        describe: ({ members }) =>
          `put the data of ${members.join(", ")} back if no repair has begun, else join the cluster that serves`,
        needs: ({ members }) => members.flatMap((member) => needsStartWith(keeper(member))),
        // No single machine can tell whether people have restored another.
        undoTimer: byGuardian,
      },
      "data.discardCopy": {
        ...calling("discard_copy"),
        describe: ({ member, tag }) => on(member, `rm -rf ${DAMAGE_COPIES}/${tag}`),
      },
      ...certificateEntries(context, perform),
    },
    shell: IF_DATA,
    folders: [DAMAGE_COPIES, RETIRED_COPIES, HANDED_OVER, KEPT_CERTIFICATES],
    residue: {
      files: (found) => [
        ...damageResidue(found),
        ...certificateResidue(found),
        ...ephemeralResidue(context),
      ],
    },
  };
}

function salvageTools(
  context: ClusterContext,
  perform: Perform,
  tag: string,
  signal: AbortSignal,
): SalvageTools {
  return {
    call: (member, name) => callOnMember(context, { member, tag }, name, signal),
    perform: (op) => perform(op, signal),
    readUntil: (isWanted) => {
      const untilMs = monoMs() + ELECTIONS_MS;
      return poll(
        () =>
          context
            .readState(signal)
            .then((view) => (isWanted(view) || monoMs() > untilMs ? view : undefined)),
        {
          everyMs: 500,
          signal,
        },
      );
    },
  };
}

function damageResidue({ view, nodes, tagsIn, memberOn }: Leftovers): readonly Residue[] {
  const list = (folder: string): readonly { readonly tag: string; readonly names: string }[] => {
    const marked = nodes.flatMap((node) =>
      tagsIn(node, folder).map((tag) => ({ tag, member: memberOn(node.node) })),
    );
    return [...Map.groupBy(marked, ({ tag }) => tag)].map(([tag, same]) => ({
      tag,
      names: same.map(({ member }) => member).join(", "),
    }));
  };
  const members = view.members.map(({ name }) => name);
  return [
    ...list(DAMAGE_COPIES).map(
      ({ tag }): Residue => ({
        kind: "data-damaged",
        fix: [{ op: "data.salvage", members, survivors: [], tag }],
        ...recordField(
          "what",
          say`drill ${tag} damaged etcd's data, and its undo has not finished`,
        ),
      }),
    ),
    ...list(RETIRED_COPIES).map(
      ({ tag, names }): Residue => ({
        kind: "data-copy",
        tag,
        harmless: true,
        fix: [],
        ...recordField(
          "what",
          say`etcd's data from before a drill is kept in ${`${RETIRED_COPIES}/${tag}`} on ${names}; delete this copy once you are sure that the repaired cluster works`,
        ),
      }),
    ),
  ];
}

/** Blocks further drills, since any restart of such a member destroys its data. */
function ephemeralResidue({ members }: ClusterContext): readonly Residue[] {
  return members
    .filter(({ isEphemeral }) => isEphemeral)
    .map((member) => ({
      kind: "data-ephemeral",
      isSetUp: true,
      fix: [],
      ...recordField("what", describeEphemeral(member)),
    }));
}

function certificateResidue({ nodes, tagsIn }: Leftovers): readonly Residue[] {
  return nodes.flatMap((each) =>
    tagsIn(each, KEPT_CERTIFICATES).map((tag) => ({
      kind: "certificate-expired",
      fix: [{ op: "pki.unexpire", node: each.node, tag }],
      ...recordField("what", say`the API server's certificate on ${each.node} expired`),
    })),
  );
}
