// Assigns the shipped playbooks to tests.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect } from "vitest";
import { type Cli, type Ended, root } from "./cli.ts";

/** These need the machine to themselves: their API limits are 2 to 10 s, or 60 s for starting three API servers, which takes both cores for 20 s. */
export const SHORT_LIMITS: readonly string[] = [
  "apiserver-all-lost.yaml",
  "apiserver-kill.yaml",
  "apiserver-pause.yaml",
  "outages/skyscanner-2021.yaml",
  "api-nospace.yaml",
  "outages/policy-reports-2023.yaml",
];

/** Playbooks that have their own tests. */
const ELSEWHERE: ReadonlySet<string> = new Set([
  "demo.yaml",
  "leader-crash.yaml",
  "total-loss-restore.yaml",
  "manual.yaml",
  "backup-rehearsal.yaml",
  "cluster-rebuild.yaml",
  // The same drill, also on a backup.
  "outages/spotify-2018.yaml",
  ...SHORT_LIMITS,
  // Needs a thousand nodes and the machine to itself.
  "api-overload.yaml",
  // Needs Prometheus and Alertmanager.
  "alarm-reaches-somebody.yaml",
]);
const MAX_TRIES = 3;
const readPlaybook = (name: string): string => readFileSync(join(root, "playbooks", name), "utf8");
const needsNodes = (name: string): boolean => /^ {2}target: \{ type: kind/m.test(readPlaybook(name));
const all = ["", "outages"]
  .flatMap((folder) => readdirSync(join(root, "playbooks", folder)).map((name) => join(folder, name)))
  .filter((name) => name.endsWith(".yaml") && !ELSEWHERE.has(name) && !needsNodes(name));
const needsKubernetes = (name: string): boolean => /^ {2}requires:.*kubernetes:/m.test(readPlaybook(name));

/** Runs a shipped playbook, and retries as its report advises if this machine was too busy to measure. */
export async function runShipped(cli: Cli, name: string, ...options: readonly string[]): Promise<Ended> {
  for (let tries = 1; ; tries++) {
    const ended = await cli.run(runPlaybookArgs(cli, name, ...options));
    if (tries === MAX_TRIES || ended.code !== 3 || !ended.stdout.includes("too busy to measure")) return ended;
  }
}

/**
 * Arguments to run a shipped playbook, with a 3 s hold where that is a parameter. A node fault keeps its longer hold, because the measured events
 * happen during it.
 */
function runPlaybookArgs(cli: Cli, name: string, ...options: readonly string[]): readonly string[] {
  const holds = name !== "node-offline.yaml" && /^ {4}hold: \{ type: duration/m.test(readPlaybook(name));
  // The speed of the test machine's disks is not under test.
  const limits = name === "metrics-after-crash.yaml" ? ["--set", "fsync=5s", "--set", "commit=5s", "--set", "stop=8s"] : [];
  // 70 requests a second fill two slow cores, and an API server that starts then starves the others. The limits stay as shipped.
  const file = [...SHORT_LIMITS, "api-quorum-loss.yaml", "control-plane-restore.yaml"].includes(name)
    ? cli.file(basename(name), readPlaybook(name).replaceAll(/every: (50|100)ms/g, "every: 250ms"))
    : join("playbooks", name);
  return ["run", ...options, ...(holds ? ["--set", "hold=3s"] : []), ...limits, file];
}

export const KUBE_PLAYBOOKS: readonly string[] = all.filter(needsKubernetes);
export const ETCD_PLAYBOOKS: readonly string[] = all.filter((name) => !needsKubernetes(name));

/** Expects exit 0, every effect proved, objectives evaluated and no leftovers. */
export function expectPassed(cli: Cli, ended: Ended): void {
  expect(ended.code, ended.stdout + ended.stderr).toBe(0);
  const record = cli.record();
  expect(record.outcome).toBe("passed");
  const drills = record.steps.filter(({ kind }) => kind === "drill");
  expect(drills.length).toBeGreaterThan(0);
  for (const step of drills) expect([step.name, step.effect?.proved]).toEqual([step.name, true]);
  expect(record.objectives.length).toBeGreaterThan(0);
  expect(record.residue).toEqual([]);
}
