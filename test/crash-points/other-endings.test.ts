// Endings besides `kill -9` of the runner, on one playbook for each kind of undo.
import { describe, expect, test } from "vitest";
import { createError } from "../../src/core/errors.ts";
import { say } from "../../src/text/say.ts";
import {
  type CrashPoint,
  crashAt,
  recordCrashPoints,
  sampleRarely,
  takePoint,
} from "../simulator/crash-points.ts";
import { checkPoints, settle } from "../simulator/crash-rules.ts";
import { nameSeedOnFailure } from "../simulator/drill.ts";
import { listLeftovers, watchDamage } from "../simulator/inspect.ts";
import type { World } from "../simulator/model/world.ts";
import { type Stage, simulate } from "../simulator/simulate.ts";

const PLAYBOOKS = [
  "kubernetes/restore",
  "dependencies/registry-outage",
  "disks/disk-stall",
  "etcd/member-corruption",
  "etcd/force-new-cluster",
  "etcd/member-loss",
  "etcd/quota-full",
  "nodes/node-reboot",
  "outages/certificates-expired",
  "outages/skyscanner-2021",
  "runbooks/replace-member",
];

const TROUBLES = {
  "Ctrl-C": ({ interrupt }: Stage) => interrupt(),
  "a lost connection": () => {
    throw createError("TARGET_UNREACHABLE", say`the connection was lost`);
  },
};

/** Lists what is wrong after trouble at the run's nth operation. Null if it has fewer. */
async function runWithTrouble(name: string, nth: number, trouble: (stage: Stage) => void) {
  const operations: string[] = [];
  let listDamage = (_world: World) => ["the run did not begin"];
  using run = await simulate(name, {
    edit: sampleRarely,
    before: (stage) => {
      listDamage = watchDamage(stage.world);
      stage.world.intercept = ({ op }) => {
        if (operations.push(op) === nth) trouble(stage);
        return undefined;
      };
    },
  });
  if (operations.length < nth) return null;
  await settle(run.world);
  const problems = [
    ...listDamage(run.world),
    ...listLeftovers(run.world, true),
    ...(run.leftBroken ? run.reasons : []),
  ];
  return problems.map((problem) => `operation ${nth}, ${operations[nth - 1]}: ${problem}`);
}

describe.each(PLAYBOOKS)("%s", (name) => {
  test.each(Object.entries(TROUBLES))(
    "is undone after %s at any operation",
    async (_what, trouble) => {
      nameSeedOnFailure();
      const runs: string[][] = [];
      for (;;) {
        const problems = await runWithTrouble(name, runs.length + 1, trouble);
        if (problems === null) break;
        runs.push(problems);
      }
      expect(runs.length).toBeGreaterThan(2);
      expect(runs.flat()).toEqual([]);
    },
  );

  test("is restored if recover is killed too, at any point", async () => {
    nameSeedOnFailure();
    using run = await recordCrashPoints(name);
    const first = run.points.findLast(
      ({ after }) => after === "step.injected" || after === "step.recovered",
    );
    if (first === undefined) throw new Error("the run has no fault");
    const { world, recover } = await crashAt(run, first);
    const points: CrashPoint[] = [];
    const addPoint = (what: string) =>
      points.push({ ...takePoint({ ...run, world }, `recover's ${what}`), hasOpenStep: true });
    world.onChange = addPoint;
    expect(await recover(({ type }) => addPoint(type))).toEqual([]);
    expect((await checkPoints({ ...run, points })).failures).toEqual([]);
  });
});
