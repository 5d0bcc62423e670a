// Changing the timers of several nodes at a restore's point of no return, in a real shell.

import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { kubeadmPlaces, operationsOn } from "../../../../test/support/cluster-places.ts";
import { fakeNode } from "../../../../test/support/fake-node.ts";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import type { Op } from "../../../core/operations/index.ts";
import { UNDO_TIMERS_DIR } from "../../../nodes/layouts/own-paths.ts";
import { timerUnitName } from "./on-node.ts";
import { clusterUndoTimers, mergeTimerStates } from "./undo-timers.ts";

const never = new AbortController().signal;
const NAMES = ["cp-1", "cp-2"];
const each = (op: (member: string) => Op) => NAMES.map(op);
const START = each((member) => ({ op: "member.start", member }));
const UNDO = [
  ...each((member) => ({ op: "member.stop", member, how: "kill" })),
  ...each((member) => ({ op: "data.bringBack", member, tag: "fd-a-1" })),
  ...START,
];
const timer = (ops: readonly Op[]) => ({ id: "run/1", afterMs: 600_000, ops });

/** Two nodes whose timers hold the undo. Only the script that turns a timer really runs. */
async function armTimers() {
  const root = scratchFolder();
  const dirOf = (name: string) => join(root, name);
  const nodes = NAMES.map((name) => {
    mkdirSync(dirOf(name));
    const here = (path: string) =>
      path.replace(`${UNDO_TIMERS_DIR}/${timerUnitName("run/1")}`, dirOf(name));
    const node = fakeNode(name, { tools: { systemd: false } });
    node.onScript = (text, args) => {
      if (!text.includes("run.next")) return text.includes("took=yes") ? "none" : "";
      const ran = spawnSync("sh", ["-c", text, "sh", ...args.map(here)], { encoding: "utf8" });
      return { exitCode: ran.status ?? -1, stdout: ran.stdout, stderr: ran.stderr, tookMs: 1 };
    };
    const writeFile = async (path: string, text: string | Uint8Array) =>
      writeFileSync(here(path), text);
    return { ...node, access: { ...node.access, writeFile } };
  });
  const timers = clusterUndoTimers(
    { ...kubeadmPlaces(nodes), dir: root },
    operationsOn(nodes),
    null,
  );
  await timers.arm(timer(UNDO), never);
  for (const name of NAMES) writeFileSync(join(dirOf(name), "armed"), "");
  const listCalls = (name: string) =>
    [...readFileSync(join(dirOf(name), "run.sh"), "utf8").matchAll(/^dm_did '(.+?)'/gm)].map(
      ([, what]) => what,
    );
  const listArmed = () => NAMES.filter((name) => existsSync(join(dirOf(name), "armed")));
  return { timers, dirOf, listCalls, listArmed };
}

test("no node can fire while the point is recorded, and each only starts afterwards", async () => {
  const { timers, listCalls, listArmed } = await armTimers();
  let armedBetween = NAMES;
  const between = async () => {
    armedBetween = listArmed();
  };
  expect(await timers.turn(timer(START), between, never)).toBe(true);
  expect([armedBetween, listArmed()]).toEqual([[], NAMES]);
  expect(listCalls("cp-2")).toEqual(["member.start cp-2", "etcd runs"]);
});

test("the point is not recorded if one node's timer has fired", async () => {
  const { timers, dirOf, listArmed } = await armTimers();
  renameSync(join(dirOf("cp-2"), "armed"), join(dirOf("cp-2"), "firing"));
  const between = () => Promise.reject(new Error("recorded"));
  await expect(timers.turn(timer(START), between, never)).rejects.toThrow("it has fired");
  expect(listArmed()).toEqual([]);
});

test("nodes stop at the first operation that needs another machine", async () => {
  const { timers, listCalls } = await armTimers();
  const finish: Op[] = [
    { op: "member.start", member: "cp-1" },
    { op: "data.rejoin", member: "cp-2", first: "cp-1" },
    { op: "member.start", member: "cp-2" },
  ];
  await timers.turn(timer(finish), async () => undefined, never);
  const rest = "the rest needs firedrill recover";
  expect(NAMES.map(listCalls)).toEqual([["member.start cp-1", "etcd runs", rest], [rest]]);
});

test("a sweep goes back while any node still holds the undo", () => {
  const [turned, unturned] = [START, UNDO].map(
    (ops) => ({ ...timer(ops), state: "armed", detail: "" }) as const,
  );
  if (turned === undefined || unturned === undefined) throw new Error("no timers");
  for (const found of [
    [turned, unturned],
    [unturned, turned],
  ])
    expect(mergeTimerStates(found)).toMatchObject([{ ops: UNDO }]);
});
