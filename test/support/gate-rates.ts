// The regression gate's error rates, by drawing from measured runs.
import { readFileSync } from "node:fs";
import { compareDrills, DEFAULT_RULES } from "../../src/features/gate/report/comparison.ts";
import type { GateRun } from "../../src/features/gate/report/gate-run.ts";

/** Written by `npm run prove:gate -- --keep`. */
export const RUNS_FILE: URL = new URL("../fixtures/leader-crash-runs.jsonl", import.meta.url);

export interface MeasuredRun extends Pick<GateRun, "hasPassed" | "readings"> {
  readonly electionMs: number;
  readonly load: number;
}

export function readMeasuredRuns(): readonly MeasuredRun[] {
  const lines = readFileSync(RUNS_FILE, "utf8").trim().split("\n");
  return lines.map((line) => JSON.parse(line) as MeasuredRun);
}

export function gateRun(over: Partial<GateRun> = {}): GateRun {
  return {
    run: "run",
    startedAt: "2026-01-01T00:00:00Z",
    source: null,
    command: "",
    playbook: "leader-crash",
    displayName: "etcd/leader-crash",
    playbookDigest: "",
    parameters: {},
    target: "local",
    layout: null,
    machine: "linux x64, 2 CPUs",
    hasPassed: true,
    readings: [],
    ...over,
  };
}

/** No run is drawn twice for one gate. `inOrder` compares runs with those right before them. */
export function measureRates(
  measured: readonly MeasuredRun[],
  { baseline, now }: { readonly baseline: number; readonly now: number },
  draws: number,
  random: () => number,
) {
  const [usual = [], doubled = []] = [1000, 2000].map((wanted) =>
    measured.filter(({ electionMs }) => electionMs === wanted).map(gateRun),
  );
  const draw = (runs: readonly GateRun[], count: number): readonly GateRun[] => {
    const left = [...runs];
    return Array.from({ length: count }, () =>
      left.splice(Math.floor(random() * left.length), 1),
    ).flat();
  };
  const isAlarm = (runs: readonly GateRun[]): boolean => {
    const [first = gateRun(), ...more] = runs.slice(baseline);
    const drill = { baseline: runs.slice(0, baseline), branch: null, missing: null };
    const about = { baseline: "", problems: [] };
    const { verdict } = compareDrills([{ ...drill, runs: [first, ...more] }], DEFAULT_RULES, about);
    return verdict === "worse";
  };
  const rate = (pick: () => readonly GateRun[]): number =>
    Array.from({ length: draws }, pick).filter(isAlarm).length / draws;
  const windows = Array.from({ length: usual.length - baseline - now + 1 }, (_, from) =>
    usual.slice(from, from + baseline + now),
  );
  return {
    falseAlarms: rate(() => draw(usual, baseline + now)),
    caught: rate(() => [...draw(usual, baseline), ...draw(doubled, now)]),
    inOrder: { alarms: windows.filter(isAlarm).length, gates: windows.length },
  };
}
