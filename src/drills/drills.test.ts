// Behaviour specific to individual drills. The contract they all share is in
// test/integration/drills/drills.contract.test.ts.
import { expect, test } from "vitest";
import { contextFor, type MemoryTarget, memoryTarget } from "../../test/support/memory-target.ts";
import { mentions, reports } from "../../test/support/message-values.ts";
import type { StepPlan } from "../core/drill.ts";
import { createError } from "../core/errors.ts";
import type { Op } from "../core/operations/index.ts";
import { say } from "../text/say.ts";
import type { Json } from "../util/json.ts";
import { drills } from "./index.ts";

function bound(id: string, params: Readonly<Record<string, unknown>> = {}) {
  const drill = drills.find((candidate) => candidate.id === id);
  if (drill === undefined) throw new Error(`no drill ${id}`);
  return drill.bind(params);
}

async function planOf(
  target: MemoryTarget,
  id: string,
  params: Readonly<Record<string, unknown>> = {},
  outputs: Readonly<Record<string, Json>> = {},
): Promise<StepPlan> {
  const drill = bound(id, params);
  return drill.plan(await drill.prepare(contextFor(target, outputs)));
}

async function perform(target: MemoryTarget, ops: readonly Op[]): Promise<void> {
  for (const op of ops) await target.perform(op, new AbortController().signal);
}

const opNames = (ops: readonly Op[]): readonly string[] =>
  ops.map((op) => ("member" in op ? `${op.op} ${op.member}` : op.op));

test("undoing a restore keeps stopped members down and refreezes frozen ones", async () => {
  const target = memoryTarget({ members: 5 });
  await perform(target, [
    { op: "member.stop", member: "m4", how: "kill" },
    { op: "member.pause", member: "m5" },
  ]);
  const plan = await planOf(target, "etcd-snapshot-restore", { from: "/given/file.db" });
  await perform(target, plan.breaks);
  await perform(target, plan.undo);
  const state = [...target.cluster.members.values()].map((member) => [
    member.name,
    member.running,
    member.paused,
  ]);
  expect(state).toEqual([
    ["m1", true, false],
    ["m2", true, false],
    ["m3", true, false],
    ["m4", false, false],
    ["m5", true, true],
  ]);
});

test("the undo does not wait for a leader if there was none before", async () => {
  const target = memoryTarget();
  await perform(target, [
    { op: "member.stop", member: "m1", how: "kill" },
    { op: "member.stop", member: "m2", how: "kill" },
  ]);
  const plan = await planOf(target, "etcd-member-crash", { member: "m3" });
  expect(opNames(plan.undo)).toEqual(["member.start m3"]);
});

test("a partition preserves existing link settings and counts the side without quorum as down", async () => {
  const target = memoryTarget({ members: 5 });
  const slow = { cut: false, delayMs: 30, jitterMs: 5, rateBytes: 1000 };
  await perform(target, [{ op: "links.set", links: [{ from: "m1", to: "m2", ...slow }] }]);
  const few = await planOf(target, "etcd-partition", { isolate: "leader" });
  expect(few.membersDown).toEqual(["m1"]);
  const [cut] = few.breaks;
  const [healed] = few.undo;
  if (cut?.op !== "links.set" || healed?.op !== "links.set") throw new Error("expected links.set");
  expect(cut.links).toHaveLength(8);
  expect(cut.links[0]).toEqual({ from: "m1", to: "m2", ...slow, cut: true });
  expect(healed.links[0]).toEqual({ from: "m1", to: "m2", ...slow });

  const many = await planOf(target, "etcd-partition", { isolate: "majority" });
  expect(many.membersDown).toHaveLength(2);
  expect(many.membersDown).not.toContain("m1");
  await expect(planOf(target, "etcd-partition", { isolate: "all" })).rejects.toMatchObject({
    code: "NOTHING_PICKED",
  });
});

test("a partition is not proved while the isolated member still follows, or does not answer at all", async () => {
  const target = memoryTarget();
  const drill = bound("etcd-partition", { isolate: "leader" });
  const look = contextFor(target);
  const state = await drill.prepare(look);
  const before = await drill.fingerprint(look, state);
  await perform(target, drill.plan(state).breaks);
  const after = (await drill.fingerprint(look, state)) as {
    readonly losing: Readonly<Record<string, Json>>;
  } & Record<string, Json>;
  const losing = (answers: boolean, believesLeader: string | null): Json => ({
    ...after,
    losing: { m1: { answers, believesLeader } },
  });
  expect(drill.prove(before, losing(true, "m1"), state, []).because).toBe("m1 still follows m1");
  expect(drill.prove(before, losing(false, null), state, []).because).toContain(
    "does not answer clients",
  );
  expect(drill.prove(before, { ...after, leader: null }, state, []).because).toEqual(
    reports("quorum", "no leader"),
  );
  expect(drill.prove(before, after, state, []).proved).toBe(true);
});

test("a cut between two members counts one that lost the leader as down, and none if the third leads", async () => {
  const links = (plan: StepPlan): readonly string[] =>
    plan.breaks.flatMap((op) =>
      op.op === "links.set" ? op.links.map(({ from, to }) => `${from}>${to}`) : [],
    );
  const leader = await planOf(memoryTarget(), "etcd-partition", { isolate: "leader", from: "m3" });
  expect([links(leader), leader.membersDown, leader.membersApart]).toEqual([
    ["m1>m3", "m3>m1"],
    ["m3"],
    [["m1", "m3"]],
  ]);
  const followers = await planOf(memoryTarget(), "etcd-partition", { isolate: "m2", from: "m3" });
  expect([links(followers), followers.membersDown, followers.membersApart]).toEqual([
    ["m2>m3", "m3>m2"],
    [],
    [["m2", "m3"]],
  ]);
  const way = async (direction: string): Promise<readonly string[]> =>
    links(
      await planOf(memoryTarget(), "etcd-partition", { isolate: "m2", from: "leader", direction }),
    );
  expect([await way("outgoing"), await way("incoming")]).toEqual([["m2>m1"], ["m1>m2"]]);
  await expect(
    planOf(memoryTarget(), "etcd-partition", { isolate: "m2", from: "m2" }),
  ).rejects.toMatchObject({ code: "NOTHING_PICKED" });
  expect(() => bound("etcd-partition", { from: "majority" })).toThrow(/leader, follower, one/);

  // An earlier cut counts too, so the leader now has no followers.
  const target = memoryTarget();
  await perform(target, leader.breaks);
  expect(await planOf(target, "etcd-partition", { isolate: "leader", from: "m2" })).toMatchObject({
    membersDown: ["m1"],
  });
});

test("a single cut link needs its own proof, and a one-way cut leaves the other direction open", async () => {
  const target = memoryTarget();
  const drill = bound("etcd-partition", { isolate: "m2", from: "leader", direction: "outgoing" });
  const look = contextFor(target);
  const state = await drill.prepare(look);
  const before = await drill.fingerprint(look, state);
  await perform(target, drill.plan(state).breaks);
  const after = (await drill.fingerprint(look, state)) as Record<string, Json>;
  const because = (over: Record<string, Json>): string =>
    drill.prove(before, { ...after, ...over }, state, []).because;
  expect(because({})).toEqual(mentions("m2", "lost contact with the leader", "m1", "still leads"));
  expect(because({ heldBack: { "m2>m1": 0 } })).toEqual(reports("no traffic", "blocked", "m2>m1"));
  expect(because({ cutBesides: ["m1>m2"] })).toBe(
    "links that the step did not select are also cut: m1>m2",
  );
  expect(because({ losing: { m2: { answers: true, believesLeader: "m1" } } })).toBe(
    "m2 still follows m1",
  );

  // A member that still hears the leader follows it, but can't serve.
  const mute = bound("etcd-partition", { isolate: "m2", from: "leader", direction: "incoming" });
  const muteState = await mute.prepare(contextFor(memoryTarget()));
  const heard = {
    ...after,
    cut: ["m1>m2"],
    heldBack: { "m1>m2": 5 },
    losing: { m2: { answers: true, believesLeader: "m1" } },
  };
  expect(
    mute.prove({ ...(before as object), heldBack: { "m1>m2": 0 } }, heard, muteState, []).proved,
  ).toBe(true);
});

test("a restarted victim does not count as down", async () => {
  const target = memoryTarget();
  const drill = bound("etcd-member-crash", { member: "leader" });
  const look = contextFor(target);
  const state = await drill.prepare(look);
  const before = await drill.fingerprint(look, state);
  await perform(target, [...drill.plan(state).breaks, { op: "member.start", member: "m1" }]);
  expect(drill.prove(before, await drill.fingerprint(look, state), state, [])).toMatchObject({
    proved: false,
    because: "not down: m1 is running again (1000@10000)",
  });
});

test("etcd-nospace is refused when the quota exceeds maxFill or can't be read", async () => {
  await expect(
    planOf(memoryTarget({ quotaBytes: 2 * 1024 ** 3 }), "etcd-nospace"),
  ).rejects.toMatchObject({
    code: "GUARD_REFUSED",
    message: reports("quota", "2 GiB", "64 MiB"),
  });
  await expect(planOf(memoryTarget({ quotaBytes: null }), "etcd-nospace")).rejects.toMatchObject({
    code: "GUARD_REFUSED",
  });
});

test("etcd-nospace with a custom quota restarts every member, leader last, and the undo begins by restarting them again", async () => {
  const target = memoryTarget({ quotaBytes: 2 * 1024 ** 3 });
  const plan = await planOf(target, "etcd-nospace", { quota: "16MiB" });
  const starts = plan.breaks.filter((op) => op.op === "member.start");
  expect(starts.map((op) => [op.member, op.extraArgs])).toEqual(
    ["m2", "m3", "m1"].map((name) => [name, ["--quota-backend-bytes=16777216"]]),
  );
  expect(opNames(plan.undo).slice(0, 3)).toEqual([
    "member.stop m2",
    "member.start m2",
    "wait.answers",
  ]);
  expect(
    plan.undo.filter((op) => op.op === "member.start").every((op) => op.extraArgs === undefined),
  ).toBe(true);
  await expect(planOf(target, "etcd-nospace", { quota: "128MiB" })).rejects.toMatchObject({
    code: "GUARD_REFUSED",
  });
  await perform(target, [{ op: "member.stop", member: "m3", how: "kill" }]);
  await expect(planOf(target, "etcd-nospace", { quota: "16MiB" })).rejects.toMatchObject({
    code: "NOT_STEADY",
  });
});

test("corruption is proved by a member that refuses to start, but not by one that is merely slow to answer", async () => {
  const target = memoryTarget();
  const drill = bound("etcd-corrupt-member", { member: "m2" });
  const look = contextFor(target);
  const state = await drill.prepare(look);
  const before = await drill.fingerprint(look, state);
  const seen = before as { readonly hashes: Readonly<Record<string, string>> } & Record<
    string,
    Json
  >;
  const silent = (process: string): Json => ({
    ...seen,
    hashes: Object.fromEntries(Object.entries(seen.hashes).filter(([name]) => name !== "m2")),
    process,
    answers: false,
  });
  const evidence: readonly Json[] = [{ flipped: 1 }, { process: "7@70" }];
  expect(drill.prove(before, silent("down"), state, evidence)).toMatchObject({
    proved: true,
    because: expect.stringContaining("refuses to start"),
  });
  expect(drill.prove(before, silent("8@80"), state, evidence).proved).toBe(true);
  expect(drill.prove(before, silent("7@70"), state, evidence).proved).toBe(false);
  expect(
    drill.prove(before, silent("down"), state, [{ flipped: 0 }, { process: "7@70" }]).proved,
  ).toBe(false);
  expect(drill.prove(before, silent("down"), state, [{ flipped: 1 }, {}]).proved).toBe(false);
});

test("members are defragmented with the leader last", async () => {
  const target = memoryTarget();
  expect(opNames((await planOf(target, "etcd-defrag")).breaks)).toEqual([
    "etcd.defrag m2",
    "etcd.defrag m3",
    "etcd.defrag m1",
  ]);
  const defrags = opNames((await planOf(target, "etcd-nospace")).undo).filter((name) =>
    name.startsWith("etcd.defrag"),
  );
  expect(defrags.at(-1)).toBe("etcd.defrag m1");
});

test("the undo of etcd-corrupt-member never restores older data to a member that kept voting", async () => {
  const plan = await planOf(memoryTarget(), "etcd-corrupt-member");
  expect(plan.undo.some((op) => op.op.startsWith("data."))).toBe(false);
});

test("a restore accepts only a snapshot step or a path as its source", async () => {
  const target = memoryTarget();
  const outputs = { Save: { file: "/snapshots/a.db" }, Other: { evidence: [] } };
  const fileOf = async (from: string): Promise<unknown> => {
    const restore = (
      await planOf(target, "etcd-snapshot-restore", { from }, outputs)
    ).recovers.find((op) => op.op === "data.restore");
    return restore?.op === "data.restore" ? restore.snapshot : undefined;
  };
  expect(await fileOf("Save")).toBe("/snapshots/a.db");
  expect(await fileOf("./b.db")).toBe("./b.db");
  await expect(fileOf("Other")).rejects.toThrow('step "Other" takes no snapshot');
  await expect(fileOf("Sav")).rejects.toThrow('"Sav" is neither an earlier step nor a path');
});

test("a compressed backup is unpacked to a temporary file that is always removed", async () => {
  const plan = await planOf(memoryTarget(), "etcd-snapshot-restore", { from: "/a.gz" });
  const file = "/memory/snapshots/fd-ab12-1-unpacked.db";
  expect(plan.recovers[0]).toEqual({
    op: "snapshot.unpack",
    backup: "/a.gz",
    packing: "gzip",
    sizeBytes: 1000,
    file,
  });
  expect(plan.recovers.flatMap((op) => (op.op === "data.restore" ? [op.snapshot] : []))).toEqual([
    file,
    file,
    file,
  ]);
  expect(plan.undo).toContainEqual({ op: "snapshot.remove", file });
  expect(plan.cleanup).toContainEqual({ op: "snapshot.remove", file });
});

test("an unusable backup fails the step before planning, but a dry run tolerates it", async () => {
  const readBackup = async (): Promise<never> => {
    throw createError("SNAPSHOT_INVALID", say`it is empty`);
  };
  const look = contextFor({ ...memoryTarget(), readBackup });
  const drill = bound("etcd-snapshot-restore", { from: "/a.db" });
  await expect(drill.prepare(look)).rejects.toThrow("it is empty");
  await expect(drill.prepare({ ...look, ahead: true })).resolves.toMatchObject({
    source: { file: "/a.db", packing: null },
  });
});

test("a restore bumps the revision by default, and marks nothing compacted without a bump", async () => {
  const restores = async (params: Readonly<Record<string, unknown>>): Promise<readonly unknown[]> =>
    (await planOf(memoryTarget(), "etcd-snapshot-restore", { from: "/a.db", ...params })).recovers
      .filter((op) => op.op === "data.restore")
      .map(({ bumpRevision, markCompacted, token }) => [bumpRevision, markCompacted, token]);
  expect(await restores({})).toEqual(
    Array.from({ length: 3 }, () => [1_000_000_000, true, "fd-ab12-1"]),
  );
  expect(await restores({ bumpRevision: 0 })).toEqual(
    Array.from({ length: 3 }, () => [0, false, "fd-ab12-1"]),
  );
  await expect(restores({ markCompacted: false })).rejects.toMatchObject({
    code: "PLAYBOOK_INVALID",
  });
});

test("if etcd can't bump the revision, all members restore from one bumped copy that is always removed", async () => {
  const target = memoryTarget({ restoreRaises: false });
  await perform(target, [{ op: "snapshot.save", member: "m1", file: "/a.db" }]);
  const plan = await planOf(target, "etcd-snapshot-restore", { from: "/a.db" });
  const [raise, ...rest] = plan.recovers;
  const file = "/memory/snapshots/fd-ab12-1-raised.db";
  expect(raise).toMatchObject({
    op: "snapshot.raise",
    snapshot: "/a.db",
    file,
    lastSeen: { revision: expect.any(Number) as number },
  });
  expect(
    rest
      .filter((op) => op.op === "data.restore")
      .map((op) => [op.snapshot, op.bumpRevision, op.markCompacted]),
  ).toEqual(Array.from({ length: 3 }, () => [file, 0, false]));
  expect(plan.undo).toContainEqual({ op: "snapshot.remove", file });
  expect(plan.cleanup).toContainEqual({ op: "snapshot.remove", file });
  expect(
    opNames(
      (await planOf(target, "etcd-snapshot-restore", { from: "/a.db", bumpRevision: 0 })).recovers,
    ),
  ).not.toContain("snapshot.raise");
});

test("a restore is not proved if old watchers do not learn that their history is gone", async () => {
  const drill = bound("etcd-snapshot-restore", { from: "/a.db" });
  const target = memoryTarget();
  await perform(target, [{ op: "snapshot.save", member: "m1", file: "/a.db" }]);
  const state = await drill.prepare(contextFor(target));
  const before = await drill.fingerprint(contextFor(target), state);
  const { breaks, recovers } = drill.plan(state);
  const silent = (op: Op): Op =>
    op.op === "data.restore" ? { ...op, bumpRevision: 0, markCompacted: false } : op;
  await perform(target, [...breaks, ...recovers.map(silent)]);
  const after = await drill.fingerprint(contextFor(target), state);
  expect(drill.prove(before, after, state, [])).toMatchObject({
    proved: false,
    because: expect.stringContaining("does not force a resync") as string,
  });
});

test("--force-new-cluster is used for one start only, and the other members join one at a time", async () => {
  const plan = await planOf(memoryTarget(), "etcd-force-new-cluster", { survivor: "m3" });
  const starts = plan.recovers.filter((op) => op.op === "member.start");
  expect(starts.map((op) => [op.member, op.extraArgs ?? [], op.joining ?? false])).toEqual([
    ["m3", ["--force-new-cluster"], false],
    ["m3", [], false],
    ["m1", [], true],
    ["m2", [], true],
  ]);
  const names = opNames(plan.recovers);
  expect(names.indexOf("etcd.memberPromote m1")).toBeLessThan(names.indexOf("etcd.memberAdd m2"));
});

test("the survivor is the leader and stops last and gracefully, so no acknowledged write is lost", async () => {
  const target = memoryTarget();
  const { leader } = await target.readState(new AbortController().signal);
  const plan = await planOf(target, "etcd-force-new-cluster");
  const stops = plan.breaks.flatMap((op) => (op.op === "member.stop" ? [op] : []));
  expect(stops.map(({ how }) => how)).toEqual(["kill", "kill", "term"]);
  expect(stops.at(-1)?.member).toBe(leader);
});

test("the survivor's data is copied while it is stopped, before it is rewritten", async () => {
  const plan = await planOf(memoryTarget(), "etcd-force-new-cluster", { survivor: "m3" });
  const own = opNames(plan.breaks).filter((name) => name.endsWith(" m3"));
  expect(own).toEqual(["member.stop m3", "data.copyAside m3", "member.start m3"]);
  expect(opNames(plan.undo)).toContain("data.bringBack m3");
});

test("quorum is not lost while a leader is seen or a read works", async () => {
  const target = memoryTarget();
  const drill = bound("etcd-quorum-loss");
  const look = contextFor(target);
  const state = await drill.prepare(look);
  const before = await drill.fingerprint(look, state);
  await perform(target, drill.plan(state).breaks);
  const after = (await drill.fingerprint(look, state)) as Readonly<Record<string, Json>>;
  expect(drill.prove(before, after, state, []).proved).toBe(true);
  expect(drill.prove(before, { ...after, leader: "m3" }, state, []).because).toEqual(
    reports("m3", "still", "leader"),
  );
  expect(drill.prove(before, { ...after, reads: true }, state, []).because).toBe(
    "a linearizable read still works",
  );
});

test("a replacement that would cost quorum is refused", async () => {
  const target = memoryTarget();
  await perform(target, [{ op: "member.stop", member: "m3", how: "kill" }]);
  await expect(planOf(target, "etcd-member-replace")).rejects.toMatchObject({
    code: "GUARD_REFUSED",
  });
});

test("a snapshot is proved only with all checks passed, a revision and a digest", () => {
  const drill = bound("etcd-snapshot");
  const report = {
    revision: 7,
    sha256: "a".repeat(64),
    keys: 2,
    steps: [{ name: "trailer", ok: true, detail: "" }],
  };
  const proved = (own: Readonly<Record<string, Json>>): boolean =>
    drill.prove(null, null, {}, [{}, { ...report, ...own }]).proved;
  expect(proved({})).toBe(true);
  expect(proved({ steps: [] })).toBe(false);
  expect(proved({ steps: [{ name: "trailer", ok: false, detail: "cut short" }] })).toBe(false);
  expect(proved({ revision: null })).toBe(false);
  expect(drill.prove(null, null, {}, [{}]).proved).toBe(false);
});

test("a command is not proved without an effect check, or if the check already held before", async () => {
  const plain = bound("command", { argv: ["set", "x"] });
  const target = memoryTarget();
  expect(
    plain.prove(await plain.fingerprint(contextFor(target), {}), null, {}, [{}]),
  ).toMatchObject({
    proved: false,
    because: expect.stringMatching(/doesn't say how to check.*add the field "effect"/),
  });
  const checked = bound("command", { argv: ["set", "x"], effect: { argv: ["has", "x"] } });
  const seen = (exitCode: number | null): Json => ({ exitCode });
  expect(await checked.fingerprint(contextFor(target), {})).toEqual(seen(1));
  expect(checked.prove(seen(0), seen(0), {}, [])).toMatchObject({ proved: false });
  expect(checked.prove(seen(1), seen(0), {}, [])).toMatchObject({ proved: true });
});

test("only a yes proves a manual step", () => {
  const drill = bound("manual", { prompt: "Do it." });
  const proved = (answer: Json): boolean => drill.prove(null, null, {}, [answer]).proved;
  expect(["y", "Yes, it is in the wiki", "是，在 wiki", { answer: "yes" }].map(proved)).toEqual([
    true,
    true,
    true,
    true,
  ]);
  expect(
    ["No, I cannot find it", " N ", "yesterday's is gone", "", { answer: "done" }].map(proved),
  ).toEqual([false, false, false, false, false]);
});
