// Tests recovery of what a dead runner left: timers, and claim marks on machines that were off when `recover` started.
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { intent, runStarted } from "../../../test/support/synthetic-run.ts";
import { createError } from "../../core/errors.ts";
import type { EventBody } from "../../core/records/event.ts";
import type { Precautions } from "../../core/target/precautions.ts";
import type { Target } from "../../core/target/target.ts";
import { createJournal, readJournal } from "../../journal/journal.ts";
import { messageText, say } from "../../text/say.ts";
import { bootId } from "../../util/process-identity.ts";
import { exactUndoFile } from "../state.ts";
import { keepExactUndo } from "./exact-undo.ts";
import { recoverRun } from "./recover.ts";

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "fd-recover-"));
});
afterEach(() => rmSync(home, { recursive: true }));

const OPTIONS = { operator: "ada", onEvent: () => undefined, onProgress: () => undefined };

function deadRun(...events: readonly EventBody[]) {
  const journal = createJournal(join(home, "reports", "r1", "events.jsonl"), 0, () => undefined);
  journal.append({ type: "run.started", data: { ...runStarted(), run: "r1" } });
  for (const event of events) journal.append(event);
  journal.close();
  return {
    run: "r1",
    pid: 1,
    startTime: "?",
    bootId: bootId(),
    journal: journal.file,
    playbook: "p",
    target: { type: "memory", name: "lab", fingerprint: "f", throwAway: false },
  };
}

test("an undo continues on machines it has just powered on, and the run is closed once", async () => {
  const active = deadRun({ type: "step.intent", data: intent("s1", "Switch off") });
  const blind: Target = {
    ...memoryTarget({ lacks: ["etcd"] }),
    perform: async () => {
      throw createError("NOT_ACCOMPLISHED", say`no answer`);
    },
  };
  const recovered = await recoverRun(active, blind, { ...OPTIONS, home, reopen: async () => memoryTarget() });
  expect(recovered.left).toEqual([]);
  const endings = readJournal(active.journal).events.flatMap(({ type, data }) => (type === "run.finished" ? [data.leftBroken] : []));
  expect(endings).toEqual([false]);
});

test("claim marks on machines that were off are taken over once they are on, and all are released", async () => {
  const active = deadRun();
  const marks = new Map([
    ["cp-1", "dead"],
    ["cp-2", "dead"],
  ]);
  const inReach = new Set(["cp-1"]);
  const claim: Precautions["claim"] = async () => {
    const taken = [...marks.keys()].filter((node) => inReach.has(node));
    inReach.add("cp-2");
    for (const node of taken) marks.set(node, "recover");
    return {
      detail: "",
      [Symbol.asyncDispose]: async () => {
        for (const node of taken) marks.delete(node);
      },
    };
  };
  const target: Target = {
    ...memoryTarget(),
    precautions: { claim, findings: async () => ({ changes: [], healers: [] }) } as unknown as Precautions,
    residue: async () =>
      [...marks].filter(([, by]) => by === "dead").map(([node]) => ({ kind: "claim", what: `its mark is on ${node}`, fix: [] })),
  };
  const recovered = await recoverRun(active, target, { ...OPTIONS, home });
  expect(recovered.left).toEqual([]);
  expect([...marks]).toEqual([]);
});

test("the timer of a step that had just ended is disarmed, and another run's timer is not", async () => {
  const active = deadRun({ type: "step.intent", data: intent("s1", "Replace") }, { type: "step.settled", data: { step: "s1" } });
  const [target, { signal }] = [memoryTarget(), new AbortController()];
  for (const id of ["r1/s1", "r2/s1"]) await target.armUndoTimer({ id, afterMs: 60_000, ops: [] }, signal);
  await recoverRun(active, target, { ...OPTIONS, home });
  expect((await target.undoTimers(signal)).map(({ id }) => id)).toEqual(["r2/s1"]);
});

test("an undo with a password runs as it was planned, and never as the journal redacted it", async () => {
  const argv = ["kubectl", "set", "env", "deploy/db", "PASSWORD=hunter2"];
  const planned = intent("s1", "Rotate", { undo: [{ op: "command.run", argv, timeoutMs: 1000 }] });
  const ran: unknown[] = [];
  const target: Target = { ...memoryTarget(), perform: async (op) => (op.op === "command.run" ? ran.push(op.argv) : null) };
  const active = deadRun({ type: "step.intent", data: planned });

  const elsewhere = await recoverRun(active, target, { ...OPTIONS, home });
  expect([elsewhere.left.map((line) => messageText(line)), ran]).toEqual([[expect.stringContaining("Undo it by hand")], []]);

  keepExactUndo(home, "r1", planned);
  expect(statSync(exactUndoFile(home, "r1")).mode & 0o777).toBe(0o600);
  expect([(await recoverRun(active, target, { ...OPTIONS, home })).left, ran]).toEqual([[], [argv]]);
  expect(readFileSync(active.journal, "utf8")).not.toContain("hunter2");
  expect(existsSync(exactUndoFile(home, "r1"))).toBe(false);
});

test("a timer is disarmed although the target was unreachable at first", async () => {
  const active = deadRun({ type: "step.intent", data: intent("s1", "Crash") });
  const target = memoryTarget();
  const refusals = [createError("TARGET_UNREACHABLE", say`no answer`)];
  const disarmUndoTimer: Target["disarmUndoTimer"] = async (...args) => {
    const refusal = refusals.pop();
    if (refusal !== undefined) throw refusal;
    return target.disarmUndoTimer(...args);
  };
  await recoverRun(active, { ...target, disarmUndoTimer }, { ...OPTIONS, home });
  expect([refusals, await target.undoTimers(new AbortController().signal)]).toEqual([[], []]);
});
