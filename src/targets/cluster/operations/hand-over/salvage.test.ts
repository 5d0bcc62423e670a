import { expect, test } from "vitest";
import { DAMAGE_COPIES } from "../../../../core/etcd/damage-copies.ts";
import type { ClusterView, MemberView } from "../../../../core/target/view.ts";
import { HANDED_OVER } from "../../../../nodes/layouts/own-paths.ts";
import type { NodeLeftovers } from "../family.ts";
import { heldResidue } from "../processes/residue.ts";
import { salvage } from "./salvage.ts";

const NAMES = ["a", "b", "c"];

/**
 * Runs the net on members with this data, of which `up` answer and `listed` are in the member list.
 * Returns its changes.
 */
async function net(
  lost: string,
  data: string,
  { up = "", leader = null as string | null, listed = "abc", separate = "" } = {},
): Promise<string> {
  const done: string[] = [];
  const members = NAMES.map((name) => ({
    name,
    id: up !== "" && listed.includes(name) ? name : null,
    answers: up.includes(name),
    learner: false,
    ...(separate.includes(name) && { separate: true }),
    believesLeader: up.includes(name) ? leader : null,
  })) as MemberView[];
  await salvage(
    { op: "data.salvage", members: NAMES, survivors: [], tag: "fd-x-1" },
    {
      call: async (member, name) => {
        if (name === "put_copy_back") done.push(`old ${member}`);
        if (name === "discard_copy" && member === "a") done.push("discard");
        if (name === "compare_members") return listed === "abc" ? "same" : "";
        return `${data.split(" ")[NAMES.indexOf(member)]}${lost.includes(member) ? "+copied" : ""}`.replaceAll(
          "+",
          "\n",
        );
      },
      perform: async (op) => (op.op === "etcd.memberAdd" ? done.push(`join ${op.member}`) : null),
      readUntil: async () => ({ leader, members }) as unknown as ClusterView,
    },
  ).catch((error: unknown) =>
    done.push(String(error).includes("was not put back") ? "refused" : String(error)),
  );
  return done.join(", ");
}

test.each([
  [
    "one member, untouched",
    "a",
    "damaged original original",
    { up: "bc", leader: "b" },
    "old a, discard",
  ],
  [
    "one member, removed",
    "a",
    "damaged original original",
    { up: "bc", leader: "b", listed: "bc" },
    "join a, discard",
  ],
  [
    "one member, wiped",
    "a",
    "empty original original",
    { up: "bc", leader: "b" },
    "join a, discard",
  ],
  [
    "one member, with new data but down",
    "a",
    "new original original",
    { up: "bc", leader: "b" },
    "refused",
  ],
  ["a majority, untouched", "ab", "damaged empty original", { up: "c" }, "old a, old b, discard"],
  [
    "a forced survivor",
    "ab",
    "damaged damaged original",
    { up: "c", leader: "c", listed: "c" },
    "join a, join b, discard",
  ],
  [
    "a forced survivor that waits for a voter",
    "ab",
    "damaged damaged original",
    { up: "c", listed: "ac" },
    "refused",
  ],
  ["a survivor that lists no members", "ab", "damaged damaged original", { listed: "" }, "refused"],
  [
    "a survivor that answers only its peers",
    "ab",
    "damaged damaged original",
    {},
    "old a, old b, discard",
  ],
  [
    "a survivor that keeps the flag",
    "ab",
    "new new original+edited+forced",
    { up: "abc", leader: "c" },
    "refused",
  ],
  ["an undo that has finished", "abc", "unmarked unmarked empty", {}, ""],
  ["a wiped survivor", "ab", "damaged damaged empty", {}, "refused"],
  ["a restore on one member, not started", "abc", "new damaged damaged", {}, "refused"],
  ["a restore into another folder", "abc", "damaged+edited damaged damaged", {}, "refused"],
  [
    "a restore on two members, with the old ids",
    "abc",
    "new new damaged",
    { up: "ab", leader: "a" },
    "refused",
  ],
  ["three clusters", "abc", "new new new", { up: "abc", leader: "a", separate: "bc" }, "refused"],
  [
    "a restore that serves from an unknown folder",
    "abc",
    "damaged+answers damaged+answers damaged+answers",
    { up: "abc", leader: "a" },
    "",
  ],
  ["a finished restore", "abc", "new new new", { up: "abc", leader: "a" }, ""],
])("%s", async (_name, lost, data, cluster, changes) => {
  expect(await net(lost, data, cluster)).toBe(changes);
});

test.each([
  [[], "member.start"],
  [[`${HANDED_OVER}/fd-etcd`], "member.startWithData"],
  [[`${DAMAGE_COPIES}/fd-x-1`], undefined],
])("with the markers %j, a sweep repairs a held member by %s", (kept, op) => {
  const node = {
    node: "a",
    edited: [],
    scan: { held: ["etcd"] },
    kept,
  } as unknown as NodeLeftovers;
  expect(heldResidue(node, (name) => name).map(({ fix }) => fix[0]?.op)).toEqual([op]);
});
