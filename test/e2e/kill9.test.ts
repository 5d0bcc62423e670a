// For every drill, kills the runner with SIGKILL while the fault is active, and checks that
// `recover` restores the cluster.
import { appendFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { DRILL_FOLDERS } from "../../scripts/drill-folders.ts";
import {
  type EtcdLab,
  type EtcdLabState,
  heldStep,
  killedPlaybook,
  startEtcdLab,
} from "./support/etcd-lab.ts";
import { expectBrokenThenRestored, isHolding, killAt } from "./support/killing.ts";
import { shareLab } from "./support/share-lab.ts";

let lab: EtcdLab;
let before: EtcdLabState;
shareLab(startEtcdLab, async (started) => {
  lab = started;
  before = await lab.see();
});

interface Case {
  readonly drill: string;
  readonly method: string;
}

/** etcd-quorum-loss is covered in killed.test.ts. */
const ELSEWHERE = "etcd-quorum-loss";
const cases: readonly Case[] = [
  { drill: "etcd-member-stop", method: heldStep("etcd-member-stop", "member: leader") },
  { drill: "etcd-member-crash", method: heldStep("etcd-member-crash", "member: leader") },
  { drill: "etcd-member-pause", method: heldStep("etcd-member-pause", "member: leader") },
  { drill: "etcd-leader-move", method: heldStep("etcd-leader-move") },
  { drill: "etcd-partition", method: heldStep("etcd-partition", "isolate: leader") },
  { drill: "etcd-delay", method: heldStep("etcd-delay", "between: follower, delay: 100ms") },
  { drill: "etcd-member-replace", method: heldStep("etcd-member-replace", "member: follower") },
  { drill: "etcd-nospace", method: heldStep("etcd-nospace") },
  { drill: "etcd-corrupt-member", method: heldStep("etcd-corrupt-member", "member: follower") },
  { drill: "etcd-snapshot", method: heldStep("etcd-snapshot") },
  {
    drill: "etcd-snapshot-restore",
    method:
      "    - { name: backup, drill: etcd-snapshot }\n    - { name: fault, drill: etcd-snapshot-restore, with: { from: backup }, hold: 120s }\n",
  },
  { drill: "etcd-force-new-cluster", method: heldStep("etcd-force-new-cluster") },
  { drill: "etcd-defrag", method: heldStep("etcd-defrag") },
  { drill: "etcd-compact", method: heldStep("etcd-compact") },
  { drill: "command", method: "" },
];

describe("recover after kill -9 during a fault", () => {
  test.each(cases)("$drill", async ({ drill, method }) => {
    const marker = join(lab.cli.dir, "command-marker");
    const commandStep = `    - { name: fault, drill: command, with: { argv: ["touch", "${marker}"], undo: ["rm", "-f", "${marker}"], effect: { argv: ["test", "-e", "${marker}"] } }, hold: 120s }\n`;
    await killAt(
      lab.cli,
      isHolding,
      killedPlaybook(drill, drill === "command" ? commandStep : method),
    );
    await expectBrokenThenRestored(lab.cli);
    expect(await lab.see()).toEqual(before);
    if (drill === "command") expect(readdirSync(lab.cli.dir)).not.toContain("command-marker");
    const status = await lab.cli.run(["status"]);
    expect(status.code, status.stdout).toBe(0);
    const again = await lab.cli.run(["recover"]);
    expect([again.code, again.stdout]).toEqual([0, "nothing to recover\n"]);
    // The killed run has a report, which shows that it was recovered later and did not pass.
    const record = lab.cli.record();
    expect(record.recoveredLater).toBe(true);
    expect(record.outcome).toBe("inconclusive");
    expect(record.leftBroken).toBe(false);
  });
});

describe("recover after kill -9 at other moments", () => {
  test("completes an interrupted undo", async () => {
    const method = "    - { name: fault, drill: etcd-quorum-loss, hold: 1s }\n";
    await killAt(
      lab.cli,
      (event) => event.type === "act" && event.data.phase === "undo",
      killedPlaybook("killed", method),
    );
    await expectBrokenThenRestored(lab.cli);
    expect((await lab.see()).members).toEqual(before.members);
  });

  test("completes a member replacement interrupted after the old member was removed", async () => {
    const method =
      "    - { name: fault, drill: etcd-member-replace, with: { member: follower }, hold: 500ms }\n";
    await killAt(
      lab.cli,
      (event) => event.type === "act" && event.data.op.op === "etcd.memberRemove",
      killedPlaybook("killed", method),
    );
    await expectBrokenThenRestored(lab.cli);
    const after = await lab.see();
    expect(after.members.map(({ name, running, learner }) => [name, running, learner])).toEqual(
      before.members.map(({ name }) => [name, true, false]),
    );
    expect(after.data).toBe(before.data);
    expect(after.files).toEqual(before.files);
    before = after;
  });

  test("handles a half-written last journal line", async () => {
    await killAt(
      lab.cli,
      isHolding,
      killedPlaybook("killed", heldStep("etcd-member-crash", "member: leader")),
    );
    appendFileSync(join(lab.cli.newestRun(), "events.jsonl"), '{"seq":9999,"ts":"20');
    await expectBrokenThenRestored(lab.cli);
    expect((await lab.see()).members).toEqual(before.members);
    expect(lab.cli.record().journal.problem).toBeNull();
  });

  test("undoes the fault from the copy if the journal is gone", async () => {
    await killAt(
      lab.cli,
      isHolding,
      killedPlaybook("killed", heldStep("etcd-partition", "isolate: leader")),
    );
    rmSync(lab.cli.newestRun(), { recursive: true, force: true });
    await expectBrokenThenRestored(lab.cli);
    const { links, members, data } = await lab.see();
    expect({ links, members, data }).toEqual({
      links: before.links,
      members: before.members,
      data: before.data,
    });
  });

  test("undoes the fault if the journal is empty, without blocking other runs", async () => {
    await killAt(
      lab.cli,
      isHolding,
      killedPlaybook("emptied", heldStep("etcd-member-crash", "member: leader")),
    );
    writeFileSync(join(lab.cli.newestRun(), "events.jsonl"), "");
    await expectBrokenThenRestored(lab.cli);
    expect((await lab.see()).members).toEqual(before.members);
    expect((await lab.cli.run(["status"])).code).toBe(0);
  });
});

test("these tests cover every drill that needs neither Kubernetes, real machines nor a person", () => {
  expect([...cases.map(({ drill }) => drill), ELSEWHERE].toSorted()).toEqual(
    [...DRILL_FOLDERS.keys()]
      .filter(
        (name) => name === "command" || (name.startsWith("etcd-") && !name.endsWith("-damage")),
      )
      .toSorted(),
  );
});
