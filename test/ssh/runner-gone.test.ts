// The runner's machine dies: runner and guardians are killed, and the jump host is cut. Results are
// checked with kubectl and the machines' consoles, not Firedrill.
import { spawnSync } from "node:child_process";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import type { RunEvent } from "../../src/core/records/event.ts";
import { UNDO_TIMERS_DIR } from "../../src/nodes/layouts/own-paths.ts";
import { eventsOfType, pause } from "../e2e/support/cli.ts";
import { killAt } from "../e2e/support/killing.ts";
import {
  ABANDONED_ON_K3S,
  ABANDONED_RUNS,
  type AbandonedRun,
  abandonedPlaybook,
  runTitle,
  SHORT_RUN,
} from "../support/abandoned-runs.ts";
import { doesNotApply } from "../support/needs.ts";
import {
  changes,
  cutJumpHost,
  freezeAsPower,
  killGuardians,
  onConsole,
  readState,
  type State,
  servingMemberLists,
} from "./support/console.ts";
import { startDependency } from "./support/dependency.ts";
import {
  allClusters,
  type Machines,
  offerVolume,
  type SshLab,
  startSshLab,
} from "./support/lab.ts";

/** After this long, the cluster is not coming back. */
const GIVE_UP_MS = 300_000;

function abandonedRuns(machines: Machines): void {
  let lab: SshLab;
  let before: State;
  let dependency: ReturnType<typeof startDependency>;
  beforeAll(async () => {
    dependency = startDependency(`${machines.name}-jump`);
    lab = await startSshLab(machines, "disposable", freezeAsPower(machines));
    before = await readState(machines);
  });
  // Leftovers of a failed test must not fail the next one.
  afterEach(async ({ task }) => {
    if (task.result?.state !== "fail") return;
    await lab.cli.run(["recover"]);
    await lab.whole();
  });
  afterAll(async () => {
    dependency?.[Symbol.dispose]();
    await lab?.[Symbol.asyncDispose]();
  });

  async function abandon(run: AbandonedRun): Promise<void> {
    const playbook = abandonedPlaybook(run, lab.members[0] ?? "", dependency.address);
    const last = `s${playbook.match(/drill: /g)?.length}`;
    const isTime = ({ type, data }: RunEvent): boolean =>
      run.after === undefined
        ? type === "step.injected" && data.step === last
        : type === "act" && data.step === last && data.phase !== "undo" && data.op.op === run.after;
    await killAt(lab.cli, isTime, playbook, { target: lab.target, timeoutMs: 2 * GIVE_UP_MS });
    expect(killGuardians(lab.cli.home)).not.toContain(false);
    const found = changes(before, await readState(machines));
    const unseen = run.faults.filter(
      ({ changes: topic }) => topic !== undefined && !found.some((line) => line.startsWith(topic)),
    );
    expect(unseen, found.join("\n")).toEqual([]);
  }

  async function untilAsBefore(onPoll: (state: State) => unknown = () => undefined): Promise<void> {
    for (const giveUpAt = Date.now() + GIVE_UP_MS; ; await pause(5000)) {
      const state = await readState(machines);
      await onPoll(state);
      if (changes(before, state).length === 0) return;
      if (Date.now() > giveUpAt) expect(changes(before, state)).toEqual([]);
    }
  }

  async function recover({ restoresSnapshot }: AbandonedRun): Promise<void> {
    const { code, stdout, stderr } = await lab.cli.run(["recover"]);
    expect(code, stdout + stderr).toBe(0);
    expect(eventsOfType(lab.cli.newestRun(), "run.finished")).toHaveLength(1);
    if (restoresSnapshot) {
      const isId = (line: string): boolean => line.includes('"cluster_id"');
      before = new Set([
        ...[...before].filter((line) => !isId(line)),
        ...[...(await readState(machines))].filter(isId),
      ]);
    }
    await untilAsBefore();
  }

  async function nodesUndo(run: AbandonedRun, onPoll?: (state: State) => unknown): Promise<void> {
    await abandon(run);
    const steps = eventsOfType(lab.cli.newestRun(), "plan.resolved")[0]?.data.plan.steps ?? [];
    expect(steps.map(({ autoUndo }) => autoUndo)).toMatchObject(
      steps.map(() => ({ guardian: [] })),
    );
    {
      await using _cut = await cutJumpHost(machines);
      await untilAsBefore(onPoll);
    }
    await recover(run);
    const notes = eventsOfType(lab.cli.newestRun(), "note").map(({ data }) => data.text);
    for (const { drill } of run.faults)
      expect(notes.join("\n")).toMatch(new RegExp(`timer of "${drill}" .*\\(fired\\)`));
  }

  async function finishForward(run: AbandonedRun): Promise<void> {
    const onEach = (command: string) =>
      Promise.all(machines.hosts.map((host) => onConsole(machines, host, command)));
    await abandon(run);
    const listPending = `find ${UNDO_TIMERS_DIR} -name armed -o -name firing 2>/dev/null; true`;
    while (run.recovered === undefined && (await onEach(listPending)).join("").trim() !== "") {
      const lists = servingMemberLists(await readState(machines));
      expect(lists.slice(1), "a second etcd cluster serves").toEqual([]);
      await pause(2000);
    }
    const { code, stdout, stderr } = await lab.cli.run(["recover"]);
    expect(code, stdout + stderr).toBe(0);
    await lab.whole();
    const state = await readState(machines);
    expect(servingMemberLists(state)).toHaveLength(1);
    expect([...state].filter((line) => /^data .*\.fd-.*-kept /.test(line))).toHaveLength(
      lab.members.length,
    );
    await onEach("find /var/lib -maxdepth 5 -name '*fd-*-kept' -prune -exec rm -r {} +");
    before = await readState(machines);
  }

  // Each reload starts a relative timer over, so one without a fixed deadline would never fire.
  if (!machines.isK3s)
    test("control plane nodes scale DNS back while systemd keeps reloading", async () => {
      const planes = machines.hosts.filter((host) =>
        machines.planes.some((node) => node.endsWith(host)),
      );
      await nodesUndo(SHORT_RUN, () =>
        Promise.all(planes.map((host) => onConsole(machines, host, "systemctl daemon-reload"))),
      );
    });

  const runs = machines.isK3s ? ABANDONED_ON_K3S : ABANDONED_RUNS;
  for (const run of runs) {
    if (run.goesForward) {
      test(`${runTitle(run)}: one cluster serves, and recover finishes it`, () =>
        finishForward(run));
    } else if (run.needsRunner) {
      test(`${runTitle(run)}: the plan warns, and recover restores`, {
        timeout: 3 * GIVE_UP_MS + 600_000,
      }, async (context) => {
        if (
          run.needsFolder !== undefined &&
          spawnSync("docker", ["exec", machines.planes[0] ?? "", "test", "-d", run.needsFolder])
            .status !== 0
        )
          context.skip(`the nodes have no ${run.needsFolder} to upgrade to`);
        using _volume =
          run.probes?.includes("volume-ledger") === true ? offerVolume(machines) : null;
        const plan = await lab.cli.run([
          "plan",
          "--target",
          lab.target,
          lab.cli.file("planned.yaml", abandonedPlaybook(run, "")),
        ]);
        expect(plan.stdout.match(/NEEDS THIS MACHINE/g), plan.stdout + plan.stderr).toHaveLength(
          run.faults.length,
        );
        await abandon(run);
        await recover(run);
      });
    } else {
      test(`${runTitle(run)}: the nodes undo it`, () => nodesUndo(run));
    }
  }
}

describe(
  "the runner's machine is gone",
  doesNotApply(
    allClusters.length > 0 ? null : "FIREDRILL_MACHINES names no cluster that is reached by ssh",
  ),
  () => {
    for (const machines of allClusters) describe(machines.name, () => abandonedRuns(machines));
    if (allClusters.length === 0) test("every drill", () => undefined);
  },
);
