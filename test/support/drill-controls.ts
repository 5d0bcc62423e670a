// Controls for every drill on a real cluster, however its machines are reached: the drill works, a
// fault without effect never passes, `recover` repairs after a killed runner, and otherwise the
// cluster restores itself.
import { existsSync, readdirSync } from "node:fs";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { loadRegistry } from "../../src/app/registry.ts";
import type { Drill } from "../../src/core/drill.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import type { Target } from "../../src/core/target/target.ts";
import { drills } from "../../src/drills/index.ts";
import { parsePlaybook } from "../../src/playbook/parse.ts";
import { runPlaybook } from "../../src/runner/run-playbook.ts";
import { type Cli, pause, readRunEvents } from "../e2e/support/cli.ts";
import {
  expectBrokenThenRestored,
  isHolding,
  KILLED_HOLD,
  killAt,
} from "../e2e/support/killing.ts";
import {
  caseTitle,
  type DrillCase,
  type Mark,
  methodYaml,
  playbookYaml,
  TOURS,
  tourYaml,
} from "./drill-cases.ts";

/** A cluster that the tests of a file share. */
export interface DrillLab extends AsyncDisposable {
  readonly cli: Cli;
  /** For --target. */
  readonly target: string;
  /**
   * Target of each mark when all faults are active at once. Each gets its own node, since two on
   * one would hide each other's effect.
   */
  readonly places: Readonly<Record<Mark, string>>;
  /** Folder for the snapshot copies that an undo timer needs. */
  readonly snapshots: string;
  readonly open: (signal: AbortSignal) => Promise<Target>;
  /** Polls `firedrill status` until it exits with 0. */
  readonly whole: () => Promise<void>;
  /**
   * Makes the machines unreachable for this long, then resolves. Absent if they are always
   * reachable.
   */
  readonly aloneFor?: (seconds: number) => Promise<void>;
}

export interface Controls {
  readonly start: () => Promise<DrillLab>;
  readonly cases: readonly DrillCase[];
  /** Controls only the marked cases, because the others are variants of the same drill. */
  readonly onlyMarked?: boolean;
  /** Controls that another test covers. */
  readonly without?: readonly Control[];
}

type CaseSet = readonly [title: string, cases: readonly DrillCase[]];
type Control = "without effect" | "killed" | "nobody comes";

/** Declares the tests. Call inside a `describe`. */
export function drillControls({ start, cases, onlyMarked = false, without = [] }: Controls): void {
  const tours = TOURS.filter((name) => cases.some(({ tour }) => tour === name));
  const has = (control: Control, sets: readonly CaseSet[]) =>
    without.includes(control) ? [] : sets;
  const marked = cases.filter(({ mark }) => mark !== undefined);
  const controlled = onlyMarked ? marked : cases;
  const killedSets = controlled
    .filter(({ leavesNothing }) => leavesNothing !== true)
    .map((each): CaseSet => [caseTitle(each), [each]]);
  // All marks at once show that their undos don't interfere.
  if (marked.length > 1) killedSets.push([marked.map(({ mark }) => mark).join(", "), marked]);
  /** Two runs, because restoring a snapshot needs a real one. */
  const idledSets: readonly CaseSet[] = [
    ["etcd-snapshot", controlled.filter(({ drill }) => drill === "etcd-snapshot")],
    ["all others", controlled.filter(({ drill }) => drill !== "etcd-snapshot")],
  ];

  let lab: DrillLab;
  beforeAll(async () => {
    lab = await start();
    await lab.whole();
  });
  // Leftovers of a failed test must not fail the next one.
  afterEach(async () => {
    await lab.cli.run(["recover"]);
  });
  afterAll(() => lab?.[Symbol.asyncDispose]());

  if (tours.length > 0)
    describe("each drill is proved, undone and verified, with no leftovers", () => {
      test.each(tours)("%s", { timeout: 3_600_000 }, async (name) => {
        const own = cases.filter(({ tour }) => tour === name);
        const ended = await lab.cli.run([
          "run",
          "--target",
          lab.target,
          lab.cli.file(`${name}.yaml`, tourYaml(name, own)),
        ]);
        expect(ended.code, ended.stdout + ended.stderr).toBe(0);
        const record = lab.cli.record();
        const steps = record.steps.filter(({ kind, drill }) => kind === "drill" && drill !== null);
        const titles = own.map(caseTitle);
        // Ignore the preparatory steps that some drills need.
        expect(steps.map(({ name: step }) => step).filter((step) => titles.includes(step))).toEqual(
          titles,
        );
        for (const step of steps)
          expect([step.name, step.effect?.proved, step.effect?.because]).toEqual([
            step.name,
            true,
            expect.any(String),
          ]);
        expect(record.residue).toEqual([]);
        await lab.whole();
      });
    });

  test.each(has("without effect", idledSets).filter(([, set]) => set.length > 0))(
    "%s without effect: inconclusive, exit 3",
    async (_title, set) => {
      const idles = new Set(set.map(({ drill }) => drill));
      const registry = {
        ...(await loadRegistry()),
        drills: drills.map((drill) => (idles.has(drill.id) ? idle(drill) : drill)),
      };
      const parsed = parsePlaybook(tourYaml("idle", set), "idle.yaml", registry, { set: {} });
      if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
      const signal = AbortSignal.timeout(1_200_000);
      await using target = await lab.open(signal);
      const { home, reports } = lab.cli;
      const options = {
        registry,
        target,
        home,
        reportsDir: reports,
        operator: "test",
        version: "test",
        seed: 1,
        approvedPlan: null,
        repeat: null,
      };
      const result = await runPlaybook(
        {
          ...options,
          shell: { cwd: process.cwd(), env: process.env },
          playbook: parsed.playbook,
          onEvent: () => undefined,
        },
        signal,
      );
      expect(
        [result.outcome, result.exitCode, result.leftBroken],
        result.reasons.join("\n"),
      ).toEqual(["inconclusive", 3, false]);
      const events = readRunEvents(lab.cli.newestRun());
      const steps = new Set(
        events.flatMap(({ type, data }) =>
          type === "step.intent" && idles.has(data.drill) ? [data.step] : [],
        ),
      );
      const proofs = events.flatMap(({ type, data }) =>
        type === "effect.checked" && steps.has(data.step) ? [data.proved] : [],
      );
      expect(proofs).toEqual(set.map(() => false));
    },
  );

  test.each(has("killed", killedSets))(
    "%s: the runner dies by SIGKILL, recover restores",
    async (_title, set) => {
      await pause(1000);
      const method = methodYaml(set, lab.places, (later) =>
        later === 0 ? KILLED_HOLD : "hold: 0s, deadline: 20m",
      );
      // With several faults, kill as soon as the last is injected; the tests above checked their
      // effects.
      const when = set.length > 1 ? lastInjected(method) : isHolding;
      await killAt(lab.cli, when, playbookYaml("killed", method), {
        target: lab.target,
        timeoutMs: 300_000,
      });
      expect(await findFaults(lab, set)).not.toEqual([]);
      await expectBrokenThenRestored(lab.cli);
      await lab.whole();
      const again = await lab.cli.run(["recover"]);
      expect([again.code, again.stdout]).toEqual([0, "nothing to recover\n"]);
    },
  );

  test.each(has("nobody comes", killedSets))(
    "%s: without recover, the undo timer restores by its deadline",
    async (_title, set) => {
      await pause(1000);
      // Earlier faults get longer deadlines, so all are undone at about the same time and none
      // before the last is injected.
      const stepDeadline = (later: number): string =>
        (set.length === 1 && set[0]?.deadline) || `${20 + 6 * later}s`;
      const method = methodYaml(
        set,
        lab.places,
        (later) => `deadline: ${stepDeadline(later)}, hold: ${later === 0 ? "10s" : "0s"}`,
      );
      // Confirming some effects takes longer than the deadline, so kill the runner as soon as the
      // last fault is injected.
      await killAt(lab.cli, lastInjected(method), playbookYaml("nobody-comes", method), {
        target: lab.target,
        timeoutMs: 300_000,
      });
      // Status exits with 4 as long as the run is open, so check for the fault on the nodes
      // instead.
      expect(await findFaults(lab, set), "it is broken, and nobody has come yet").not.toEqual([]);
      await lab.aloneFor?.(60);
      for (let waited = 0; ; waited += 1000) {
        const left = await findFaults(lab, set);
        if (left.length === 0) break;
        if (waited > 240_000)
          throw new Error(`nobody came, and it was not put back: ${left.join("\n")}`);
        await pause(1000);
      }
      expect((await lab.cli.run(["status", lab.target])).code).toBe(4);
      const recovered = await lab.cli.run(["recover"]);
      expect(recovered.code, recovered.stdout + recovered.stderr).toBe(0);
      const notes = readRunEvents(lab.cli.newestRun()).filter((event) => event.type === "note");
      const fired = notes.filter((event) =>
        /auto-undo timer of .* fired/.test(JSON.stringify(event)),
      );
      expect(
        fired,
        `recover reads from the target that each dead-man fired: ${JSON.stringify(notes)}`,
      ).toHaveLength(set.length);
      await lab.whole();
    },
  );
}

/** Wraps a drill so that it injects nothing, while everything else still runs. */
const idle = (drill: Drill): Drill => ({
  ...drill,
  effectWithinMs: 3_000,
  bind: (params) => {
    const bound = drill.bind(params);
    return { ...bound, plan: (state) => ({ ...bound.plan(state), breaks: [], recovers: [] }) };
  },
});

/** Matches the event that injects a method's last drill. */
function lastInjected(method: string): (event: RunEvent) => boolean {
  const last = `s${(method.match(/drill: /g) ?? []).length}`;
  return (event) => event.type === "step.injected" && event.data.step === last;
}

/**
 * Residue that is not a fault: the undo timer itself, the claim on the cluster, and measurement
 * data.
 */
const NO_FAULT: ReadonlySet<string | undefined> = new Set([
  "dead-man",
  "claim",
  "filler-keys",
  "namespace",
]);

/**
 * The traces of a fault that a sweep finds. A snapshot leaves only a file on the runner, and the
 * cluster stays healthy.
 */
async function findFaults(lab: DrillLab, cases: readonly DrillCase[]): Promise<readonly string[]> {
  if (cases.every(({ drill }) => drill === "etcd-snapshot"))
    return existsSync(lab.snapshots) ? readdirSync(lab.snapshots) : [];
  const { stdout } = await lab.cli.run([
    "recover",
    "--dry-run",
    "--json",
    "--sweep",
    "--target",
    lab.target,
  ]);
  const found = stdout
    .trim()
    .split("\n")
    .filter((line) => line !== "");
  return found
    .map(
      (line) =>
        JSON.parse(line) as {
          readonly type: string;
          readonly kind?: string;
          readonly what?: string;
        },
    )
    .filter(({ type, kind }) => type === "residue" && !NO_FAULT.has(kind))
    .map(({ what }) => what ?? "");
}
