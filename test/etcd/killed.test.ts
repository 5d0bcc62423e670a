// The central guarantee on a real cluster: after the runner gets SIGKILL, its fault is undone by
// `recover` or by the undo timer.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { pause } from "../e2e/support/cli.ts";
import {
  type EtcdLab,
  type EtcdLabState,
  heldStep,
  killedPlaybook,
  startEtcdLab,
} from "../e2e/support/etcd-lab.ts";
import { expectBrokenThenRestored, isHolding, killAt } from "../e2e/support/killing.ts";
import { shareLab } from "../e2e/support/share-lab.ts";

let lab: EtcdLab;
let before: EtcdLabState;
shareLab(startEtcdLab, async (started) => {
  lab = started;
  before = await lab.see();
});

test("after a kill during quorum loss, recover restores quorum once and the report records it", async () => {
  await killAt(lab.cli, isHolding, killedPlaybook("killed", heldStep("etcd-quorum-loss")));
  await expectBrokenThenRestored(lab.cli);
  expect(await lab.see()).toEqual(before);
  expect((await lab.cli.run(["status"])).code).toBe(0);
  const again = await lab.cli.run(["recover"]);
  expect([again.code, again.stdout]).toEqual([0, "nothing to recover\n"]);
  const { recoveredLater, outcome, leftBroken } = lab.cli.record();
  expect([recoveredLater, leftBroken]).toEqual([true, false]);
  expect(outcome).toBe("inconclusive");
});

test("recover restores the cluster after a kill between intent and effect", async () => {
  await killAt(
    lab.cli,
    (event) => event.type === "step.intent",
    killedPlaybook("killed", heldStep("etcd-quorum-loss")),
  );
  await expectBrokenThenRestored(lab.cli);
  expect((await lab.see()).members).toEqual(before.members);
});

test("an undo with a password runs as written, although the journal omits the password", async () => {
  const file = lab.cli.file("setting", "PASSWORD=hunter2\n");
  const write = (text: string): string =>
    JSON.stringify(["sh", "-c", 'echo "$1" >"$2"', "sh", text, file]);
  const effect = JSON.stringify({ argv: ["grep", "-q", "off", file] });
  const step = heldStep(
    "command",
    `argv: ${write("off")}, undo: ${write("PASSWORD=hunter2")}, effect: ${effect}`,
  );
  await killAt(lab.cli, isHolding, killedPlaybook("killed", step));
  await expectBrokenThenRestored(lab.cli);
  expect(readFileSync(file, "utf8")).toBe("PASSWORD=hunter2\n");
  expect(readFileSync(join(lab.cli.newestRun(), "events.jsonl"), "utf8")).not.toContain("hunter2");
});

test("without recover, the undo timer on the target restores the cluster by its deadline", async () => {
  const method =
    "    - { name: fault, drill: etcd-member-crash, with: { member: leader }, hold: 15s, deadline: 20s }\n";
  await killAt(lab.cli, (event) => event.type === "hold", killedPlaybook("killed", method));
  for (const untilMs = Date.now() + 90_000; Date.now() < untilMs; await pause(250)) {
    if ((await lab.see()).members.every(({ running, answers }) => running && answers)) break;
  }
  expect((await lab.see()).members).toEqual(before.members);
  // The run is still reported as open. Recovering it finds nothing to undo and closes it.
  const undone = { code: 4, stdout: expect.stringContaining('undone by the timer: "fault"') };
  await expect.poll(() => lab.cli.run(["status"]), { timeout: 60_000 }).toMatchObject(undone);
  expect((await lab.cli.run(["recover"])).code).toBe(0);
  expect(lab.cli.record().reasons.join(" ")).toContain("the auto-undo timer fired at");
  expect((await lab.cli.run(["status"])).code).toBe(0);
  expect(readFileSync(join(lab.cli.newestRun(), "report.md"), "utf8")).toMatch(/auto-undo timer/);
});

test("a fault without its own deadline is undone when its runner dies", async () => {
  const method =
    "    - { name: fault, drill: etcd-member-crash, with: { member: follower }, hold: 10m }\n";
  await killAt(lab.cli, (event) => event.type === "hold", killedPlaybook("killed", method));
  const undone = { stdout: expect.stringContaining('undone by the timer: "fault"') };
  await expect.poll(() => lab.cli.run(["status"]), { timeout: 60_000 }).toMatchObject(undone);
  expect((await lab.cli.run(["recover"])).code).toBe(0);
  expect((await lab.see()).members).toEqual(before.members);
});
