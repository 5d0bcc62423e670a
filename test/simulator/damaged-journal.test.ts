// The runner dies, and then a line of its journal is damaged, or the journal is cut anywhere.
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { readJournal } from "../../src/journal/journal.ts";
import { type ActiveRun, listActive, openActive } from "../../src/runner/state.ts";
import { closeUnrecovered } from "../../src/runner/undo/recover.ts";
import { seededRandom } from "../../src/util/random.ts";
import { crashAt, type RecordedRun, recordCrashPoints } from "./crash-points.ts";
import { givesAllClear, settle } from "./crash-rules.ts";
import { listLeftovers, writeThroughout } from "./inspect.ts";
import { SEED } from "./simulate.ts";

const ROUNDS = 24;
type Pick = (below: number) => number;

/** Half of the damage hits a line that decides an undo, although most lines are samples. */
function damage(bytes: Buffer, pick: Pick): Buffer {
  const text = bytes.toString("latin1");
  const wanted = pick(2) === 0 ? /^.*"type":"(step\.|run\.|plan\.).*\n/gm : /^.*\n/gm;
  const lines = [...text.matchAll(wanted)];
  const { index: from = 0, 0: line = "" } = lines[pick(lines.length)] ?? {};
  const at = from + pick(line.length);
  const byte = ["x", "7", "\n", "\0"].filter((each) => each !== text[at])[pick(3)];
  const damaged = [
    `${text.slice(0, at)}${byte}${text.slice(at + 1)}`,
    text.slice(0, from) + text.slice(from + line.length),
    text.slice(0, at),
    text.slice(0, from),
  ];
  return Buffer.from(damaged[pick(damaged.length)] ?? "", "latin1");
}

function withoutCopy(home: string, { journalCopy = "", ...active }: ActiveRun): void {
  rmSync(journalCopy);
  openActive(home, active);
}

async function checkRound(run: RecordedRun, pick: Pick, hasCopy: boolean): Promise<string[]> {
  const points = run.points.filter(({ after }) => /^(step\.|effect\.|act$|deadman)/.test(after));
  const point = points[pick(points.length)] ?? expect.unreachable();
  const aftermath = await crashAt(run, point);
  const { world, recover } = aftermath;
  const active = listActive(run.home)[0] ?? expect.unreachable();
  if (!hasCopy) withoutCopy(run.home, active);
  const damaged = damage(readFileSync(active.journal), pick);
  writeFileSync(active.journal, damaged);

  const problems: string[] = [];
  const listLosses = writeThroughout(world, "/app/at-the-crash");
  const hadFault = point.hasOpenStep && run.listDamage(world).length > 0;
  if (hadFault && (await givesAllClear(run, aftermath))) problems.push("status hides the fault");
  // A doubt must outlast the `recover` that found it.
  const lefts = [await recover(), await recover()];
  await settle(world);
  if (lefts.some((left) => left.length === 0)) problems.push(...run.listDamage(world));
  if (hasCopy) problems.push(...lefts.flat());
  problems.push(...listLosses());

  for (const open of listActive(run.home))
    closeUnrecovered(open, "forgotten", {
      home: run.home,
      operator: "simulator",
      onEvent: () => undefined,
      onProgress: () => undefined,
    });
  if (listActive(run.home).length > 0) problems.push("the run can't be closed");
  const dir = dirname(active.journal);
  const files = readdirSync(dir).map((name) => readFileSync(join(dir, name)));
  if (!files.some((file) => file.subarray(0, damaged.length).equals(damaged)))
    problems.push("a line was lost");
  const { events, problem } = readJournal(active.journal);
  if (problem !== null) problems.push("the new journal is damaged");
  const ended = events.findLast((event) => event.type === "run.finished")?.data;
  if (hadFault && ended?.reasons.join().includes("no fault in place"))
    problems.push("the report denies the fault");
  if (ended?.leftBroken === false) problems.push(...run.listDamage(world));
  return problems.map((each) => `after ${point.after}: ${each}`);
}

test.each(
  ["etcd/leader-crash", "etcd/snapshot-restore", "custom/command"].flatMap((name) => [
    [name, true] as const,
    [name, false] as const,
  ]),
)("%s, with the journal's copy: %s", async (name, hasCopy) => {
  using run = await recordCrashPoints(name);
  const problems: string[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const random = seededRandom(SEED * 1000 + round);
    const found = await checkRound(run, (below) => Math.floor(random() * below), hasCopy);
    problems.push(...found.map((each) => `round ${round}, ${each}`));
  }
  expect(problems).toEqual([]);
});

/** Crashes at the last such point, without a copy, and tears the last line of this type. */
async function tear(run: RecordedRun, after: string, type: string) {
  const point = run.points.findLast((each) => each.after === after) ?? expect.unreachable();
  const aftermath = await crashAt(run, point);
  const active = listActive(run.home)[0] ?? expect.unreachable();
  withoutCopy(run.home, active);
  const text = readFileSync(active.journal, "utf8");
  writeFileSync(active.journal, text.slice(0, text.lastIndexOf(`"type":"${type}"`)));
  return aftermath;
}

test.each([
  ["etcd/leader-crash", []],
  ["custom/command", [expect.stringContaining("recover --forget")]],
])("the timer of %s replaces a torn undo, which leaves %j", async (name, left) => {
  using run = await recordCrashPoints(name);
  const { world, recover } = await tear(run, "step.injected", "step.intent");
  expect(run.listDamage(world)).not.toEqual([]);
  expect(await recover()).toEqual(left);
  await settle(world);
  expect(run.listDamage(world)).toEqual([]);
});

test("a restore that may have completed is neither undone nor cleaned up", async () => {
  using run = await recordCrashPoints("etcd/snapshot-restore");
  const settled = run.points.findIndex(({ after }) => after === "step.settled");
  const finished = run.points.findIndex(
    ({ after }, at) => at > settled && after === "step.finished",
  );
  const upToThen = { ...run, points: run.points.slice(0, finished + 1) };
  const { world, recover } = await tear(upToThen, "step.finished", "step.settled");
  const listLosses = writeThroughout(world, "/app/after-the-restore");
  expect(await recover()).toContainEqual(expect.stringContaining("recover --forget"));
  expect(listLosses()).toEqual([]);
  expect(listLeftovers(world).join()).toContain("-kept");
});
