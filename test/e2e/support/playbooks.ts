// Assigns the shipped playbooks to tests.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { type Cli, type Ended, packageDir } from "./cli.ts";

/** These fill etcd's quota, so they need a small one. */
export const FILLING: readonly string[] = [
  "kubernetes/quota-full.yaml",
  "outages/policy-reports-2023.yaml",
];

/** Playbooks that have their own tests. */
const ELSEWHERE: ReadonlySet<string> = new Set([
  "etcd/demo.yaml",
  "etcd/leader-crash.yaml",
  "etcd/total-loss.yaml",
  "custom/manual.yaml",
  "custom/change.yaml",
  // These need a backup.
  "etcd/backup-rehearsal.yaml",
  "kubernetes/rebuild.yaml",
  "outages/spotify-2018.yaml",
  ...FILLING,
  // Needs a thousand nodes and the machine to itself.
  "kubernetes/api-overload.yaml",
  // Needs Prometheus and Alertmanager.
  "monitoring/alarm-delivery.yaml",
]);
const readPlaybook = (name: string): string =>
  readFileSync(join(packageDir, "playbooks", name), "utf8");
const needsNodes = (name: string): boolean =>
  /^ {2}target: \{ type: kind/m.test(readPlaybook(name));
const all = ["custom", "etcd", "kubernetes", "monitoring", "outages", "workloads"]
  .flatMap((folder) =>
    readdirSync(join(packageDir, "playbooks", folder)).map((name) => join(folder, name)),
  )
  .filter((name) => name.endsWith(".yaml") && !ELSEWHERE.has(name) && !needsNodes(name));
const needsKubernetes = (name: string): boolean =>
  /^ {2}requires:.*kubernetes:/m.test(readPlaybook(name));

/** Shortens a fixed hold to 3 s. A fault to survive stays in until the service has recovered. */
export function runShipped(cli: Cli, name: string, ...options: readonly string[]): Promise<Ended> {
  const holds = /^ {4}hold: \{ type: duration/m.test(readPlaybook(name));
  return cli.run([
    "run",
    ...options,
    ...(holds ? ["--set", "hold=3s"] : []),
    join("playbooks", name),
  ]);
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
  expect(record.leftBroken).toBe(false);
  expect(record.objectives.length).toBeGreaterThan(0);
  expect(record.residue).toEqual([]);
}
