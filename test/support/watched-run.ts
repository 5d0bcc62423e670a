// Runs the real runner on an in-memory cluster, and logs in order every event behind its guarantee
// to undo each fault.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { z } from "zod";
import { defineDrill } from "../../src/core/drill.ts";
import type { Op } from "../../src/core/operations/index.ts";
import type { Registry } from "../../src/core/playbook.ts";
import type { RunEvent, StepIntent } from "../../src/core/records/event.ts";
import type { Precautions } from "../../src/core/target/precautions.ts";
import type { Target, UndoTimer } from "../../src/core/target/target.ts";
import { parsePlaybook } from "../../src/playbook/parse.ts";
import { RunAborted } from "../../src/runner/abort.ts";
import { type RunResult, runPlaybook } from "../../src/runner/run-playbook.ts";
import { listActive, openActive } from "../../src/runner/state.ts";
import { recoverRun } from "../../src/runner/undo/recover.ts";
import { sleep } from "../../src/util/clock.ts";
import { memoryTarget } from "./memory-target.ts";
import { smallRegistry } from "./small-registry.ts";
import { virtualClock } from "./virtual-clock.ts";
import { withoutDefaults } from "./without-defaults.ts";

const memberPid = async (
  target: Target,
  name: string,
  signal: AbortSignal,
): Promise<number | null> =>
  (await target.readState(signal)).members.find((member) => member.name === name)?.pid ?? null;

/** Kills one member, and restarts it as the undo. A test can make it fail or have no effect. */
const kill = defineDrill({
  id: "kill",
  title: "Kill",
  summary: "Kills a member.",
  needs: [],
  blastRadius: "member",
  params: z.strictObject({ member: z.string().describe("Which.") }),
  effect: "Another process, or none.",
  undoes: "Starts it.",
  prepare: async (_look, { member }) => ({ member }),
  plan: ({ member }) => ({
    breaks: [{ op: "member.stop", member, how: "kill" }],
    recovers: [],
    undo: [{ op: "member.start", member }],
    undoWithinMs: 20_000,
    cleanup: [],
    membersDown: [member],
  }),
  fingerprint: ({ target, signal }, { member }) => memberPid(target, member, signal),
  prove: (before, after) => ({
    proved: before !== after,
    because: before === after ? "the same process runs" : "the process is gone",
  }),
  proveAfter: "break",
  proves: "event",
  effectWithinMs: 200,
});

const registry: Registry = { ...smallRegistry, drills: [kill] };

export interface Trouble {
  /** Replaces an operation's execution with this behaviour. */
  readonly instead?: (op: Op) => "fails" | "does nothing" | "hangs" | undefined;
  /** Called for every event, so a test can interrupt. */
  readonly onEvent?: (event: RunEvent, interrupt: () => void) => void;
}

export interface WatchedRun extends Disposable {
  /**
   * Acts, timers and journalled step results, in order. Each act lists the safeguards in place at
   * that moment.
   */
  readonly log: readonly string[];
  readonly result: RunResult;
  /** Timers that are still armed on the target. */
  readonly timers: () => readonly string[];
  /** Runs that are open, for `recover` to find. */
  readonly open: () => readonly string[];
  /**
   * Simulates a killed runner: kills these members again, truncates the journal after the first
   * matching event, and recovers. Returns the log.
   */
  readonly recoverFrom: (
    killed: readonly string[],
    last: (event: RunEvent) => boolean,
  ) => Promise<readonly string[]>;
}

/**
 * Kills these members in turn, in a run that completes. `synced` has the number of bytes of each
 * file that are durably on disk.
 */
export async function watchedRun(
  members: readonly string[],
  synced: ReadonlyMap<string, number>,
  trouble: Trouble = {},
): Promise<WatchedRun> {
  const home = mkdtempSync(join(tmpdir(), "fd-promise-"));
  const parsed = parsePlaybook(killPlaybook(members), "promise.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const log: string[] = [];
  const timers = new Map<string, UndoTimer>();
  const cluster = memoryTarget({ lacks: ["etcd", "kube"] });
  const interruption = new AbortController();
  const onDisk = (): readonly StepIntent[] =>
    [...synced]
      .filter(([file]) => file.startsWith(home) && file.endsWith("events.jsonl"))
      .flatMap(([file, bytes]) => parseEvents(readFileSync(file).subarray(0, bytes)))
      .flatMap((event) => (event.type === "step.intent" ? [event.data] : []));
  const onEvent = (event: RunEvent): void => {
    if (event.type === "effect.checked") log.push(event.data.proved ? "proved" : "not proved");
    if (event.type === "step.undone")
      log.push(event.data.verified ? "undone and verified" : "not undone");
    trouble.onEvent?.(event, () => interruption.abort(new RunAborted("signal", "interrupted")));
  };
  const target: Target = {
    ...cluster,
    perform: async (op, signal) => {
      const trick = trouble.instead?.(op);
      if (op.op === "member.stop")
        log.push(
          `kill ${op.member}: ${describeSafeguards(op.member, onDisk(), [...timers.values()])}`,
        );
      if (op.op === "member.start") log.push(`start ${op.member}`);
      if (trick === "hangs") await sleep(3_600_000, signal);
      if (trick === "fails") throw new Error("it does not work");
      return trick === undefined ? await cluster.perform(op, signal) : null;
    },
    armUndoTimer: async (undoTimer) => {
      // Any timer that can fire must already be in the journal.
      if (!onDisk().some(({ step }) => undoTimer.id.endsWith(step)))
        log.push("timer armed before the undo is on the disk");
      timers.set(undoTimer.id, undoTimer);
    },
    disarmUndoTimer: async (id) => {
      log.push("timer taken back");
      return timers.delete(id);
    },
    undoTimers: async () =>
      [...timers.values()].map((undoTimer) => ({ ...undoTimer, state: "armed", detail: "" })),
  };
  const options = {
    playbook: parsed.playbook,
    registry,
    target,
    home,
    reportsDir: join(home, "reports"),
    operator: "test",
    version: "test",
    adapters: {
      startProbes: async () => ({
        rows: [],
        sentinelPrefix: null,
        sampleAtFullRate: () => undefined,
        stop: async () => undefined,
      }),
    },
  };
  const clock = virtualClock();
  const result = await clock.run(() =>
    runPlaybook(
      { ...options, seed: 1, approvedPlan: null, repeat: null, onEvent },
      interruption.signal,
    ),
  );
  return {
    log,
    result,
    timers: () =>
      [...timers.values()].flatMap(({ ops }) =>
        ops.map((op) => ("member" in op ? `${op.op} ${op.member}` : op.op)),
      ),
    open: () => listActive(home).map(({ run }) => run),
    recoverFrom: async (killed, last) => {
      const journal = join(result.dir ?? "", "events.jsonl");
      const lines = readFileSync(journal, "utf8").split("\n");
      writeFileSync(
        journal,
        `${lines.slice(0, parseEvents(readFileSync(journal)).findIndex(last) + 1).join("\n")}\n`,
      );
      const { type, name, fingerprint, throwAway } = target;
      const holder = { run: result.runId, pid: 1, startTime: "", bootId: "" };
      const active = {
        ...holder,
        journal,
        playbook: "promise",
        target: { type, name, fingerprint, throwAway },
      };
      openActive(home, active);
      for (const member of killed)
        await cluster.perform(
          { op: "member.stop", member, how: "kill" },
          new AbortController().signal,
        );
      log.length = 0;
      await clock.run(() =>
        recoverRun(
          active,
          { ...target, precautions: loggingPrecautions(log) },
          { home, operator: "test", onEvent, onProgress: () => undefined },
        ),
      );
      return log;
    },
    [Symbol.dispose]: () => rmSync(home, { recursive: true, force: true }),
  };
}

/** Precautions that log how a runner claims and releases the cluster. */
export function loggingPrecautions(log: string[]): Precautions {
  return {
    claim: async ({ takeOver }) => {
      log.push(takeOver ? "taken over" : "taken");
      return { detail: "", [Symbol.asyncDispose]: async () => void log.push("given back") };
    },
    findings: async () => ({ clocks: [], underWay: [], healers: [], notAsked: [] }),
  };
}

const killPlaybook = (members: readonly string[]): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: promise, title: Promise }
spec:
  baseline: 0s
  guards: { allowQuorumLoss: true, maxUnavailableMembers: 3 }
  after: { recoveredFor: 100ms, soak: 0s, recoverWithin: 2s }
  method: [${members.map((member) => `{ name: Kill ${member}, drill: kill, with: { member: ${member} }, hold: 50ms }`).join(", ")}]
`);

/**
 * Describes whether a member's restart is durably recorded, and armed in a timer on the target with
 * the right deadline.
 */
function describeSafeguards(
  member: string,
  intents: readonly StepIntent[],
  timers: readonly UndoTimer[],
): string {
  const starts = (ops: readonly Op[]): boolean =>
    ops.some((op) => op.op === "member.start" && op.member === member);
  const intent = intents.find(({ undo }) => starts(undo));
  const timer = timers.find(({ ops }) => starts(ops));
  const armed =
    timer === undefined
      ? "no timer"
      : timer.afterMs === intent?.deadlineMs
        ? "timer armed"
        : `timer after ${timer.afterMs} ms`;
  return `${intent === undefined ? "undo not on the disk" : "undo on the disk"}, ${armed}`;
}

function parseEvents(journal: Buffer): readonly RunEvent[] {
  const lines = journal.toString().split("\n");
  return lines.slice(0, -1).map((line) => JSON.parse(line) as RunEvent);
}
