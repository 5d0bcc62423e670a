// The shipped playbooks, with the values that fit the model.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { type LoadedPlaybook, SHIPPED_PLAYBOOKS } from "../../src/app/playbooks/load-playbooks.ts";
import { withFiles } from "../../src/app/playbooks/playbook-files.ts";
import { loadRegistry } from "../../src/app/registry.ts";
import { parsePlaybook } from "../../src/playbook/parse.ts";
import { addBrokers } from "./model/brokers.ts";

export type Values = Readonly<Record<string, string>>;

export const registry = await loadRegistry();

export const SHIPPED = globSync("**/*.yaml", { cwd: SHIPPED_PLAYBOOKS, ignore: ["suites"] })
  .map((file) => file.replace(/\.yaml$/, ""))
  .toSorted();

/** Playbooks that the simulator can't run, each with the reason. */
export const NOT_SIMULATED: Values = {
  "monitoring/alarm-delivery":
    "it reads Prometheus and receives Alertmanager's webhook over HTTP. Its fault is that of `etcd-member-crash`",
};

/** What a user has to set, too. By name, or by folder. */
const VALUES: Readonly<Record<string, Values>> = {
  "custom/change": { command: "migrate", check: "verify", rollback: "revert" },
  dependencies: { address: "db.test", port: "5432" },
  "data/gitops-rebuild": { namespace: "demo" },
  "data/velero-restore": { backup: "velero://monday" },
  "maintenance/upgrade-rehearsal": { version: "v1.35.0" },
  "own-cluster": { namespaces: "demo" },
  "own-cluster/deploy": { namespaces: "demo", command: "deploy-web" },
  "managed/zone-partition": { zone: "a" },
};

/** Objects that a playbook needs, unless the test brings its own. */
export const PREPARED: Readonly<Record<string, typeof addBrokers>> = {
  "application/store-crash": addBrokers,
};

/** `text` replaces the file's. */
export async function loadShipped(
  name: string,
  set: Values = {},
  text?: string,
): Promise<LoadedPlaybook> {
  const file = join(SHIPPED_PLAYBOOKS, `${name}.yaml`);
  const values = { ...(VALUES[name] ?? VALUES[name.replace(/\/.*/, "")]), ...set };
  const parsed = parsePlaybook(text ?? readFileSync(file, "utf8"), file, registry, { set: values });
  const loaded = await withFiles(parsed, SHIPPED_PLAYBOOKS, new AbortController().signal);
  if ("problems" in loaded)
    throw new Error(`${name}: ${loaded.problems.map(({ message }) => message).join("; ")}`);
  return {
    ...loaded.playbook,
    withValues: (found) => loadShipped(name, { ...set, ...found }, text),
  };
}

export interface Case {
  readonly title: string;
  readonly name: string;
  readonly set: Values;
  readonly outcome: "passed" | "inconclusive";
}

/** Parameters that give a playbook other operations, or another way through the runner. */
function listVariants(name: string): readonly Values[] {
  if (/^(runbooks|sites)\//.test(name)) return [{ by: "firedrill" }];
  return name === "maintenance/upgrade-rehearsal"
    ? [{ nodes: "first", afterwards: "rollBack" }]
    : [];
}

export const CASES: readonly Case[] = SHIPPED.filter((name) => !(name in NOT_SIMULATED)).flatMap(
  (name) =>
    [{}, ...listVariants(name)].map(
      (set: Values): Case => ({
        name,
        set,
        // A rollback loses writes, and that playbook has no RPO to judge them by.
        outcome: set["afterwards"] === "rollBack" ? "inconclusive" : "passed",
        title: [name, ...Object.entries(set).map((pair) => pair.join("="))].join(" "),
      }),
    ),
);
