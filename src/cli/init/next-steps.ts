// Tells the user what a copied playbook still lacks, and which commands run it.
import type { Io } from "../../app/io.ts";
import { missingCapability } from "../../app/playbooks/fit.ts";
import { loadRegistry } from "../../app/registry.ts";
import { describedClusters } from "../../app/target/described-clusters.ts";
import { needsNoCluster } from "../../app/target/target-spec.ts";
import type { Playbook } from "../../core/playbook.ts";
import { runsTeamCommands } from "../../core/target/playbook-needs.ts";
import { CAPABILITIES, type Capability } from "../../core/target/target.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { say, type Text } from "../../text/say.ts";
import { shellWords } from "../../util/shell-words.ts";

/** Parameters of shipped playbooks that name something of the user's. */
const OWN_NAMES: ReadonlySet<string> = new Set([
  "address",
  "alert",
  "backup",
  "cluster",
  "database",
  "kit",
  "moveTraffic",
  "namespace",
  "peer",
  "pod",
  "prometheus",
  "receiver",
  "secret",
  "storageClass",
  "version",
]);

/** Namespaces that a disposable cluster has. */
const LAB_NAMESPACES: ReadonlySet<unknown> = new Set(["demo", "kube-system"]);

/** A local cluster's nodes are simulated. */
const WITHOUT_MACHINES = new Set(
  Object.keys(CAPABILITIES).filter((name): name is Capability => !name.startsWith("node")),
);

export async function describeNextSteps(
  io: Io,
  path: string,
  text: string,
): Promise<readonly Text[]> {
  const registry = await loadRegistry();
  const parsed = parsePlaybook(text, path, registry, { set: {} });
  if ("problems" in parsed) throw new Error(`the copy "${path}" has problems`);
  const { playbook } = parsed;
  const examples = listExamples(playbook);
  const toFill =
    examples.length === 0
      ? []
      : [
          say`Firedrill doesn't know these values. Change their "default" under "parameters" in ${path}:`,
          ...examples,
          "",
        ];
  if (playbook.sites !== undefined) {
    const flags = playbook.sites.flatMap(({ name }) => ["--site", `${name}=cluster:NAME`]);
    return [
      ...toFill,
      say`Also replace the example addresses and names under "sites" and "probes".`,
      NAME_ADVICE,
      ...suggestCommands([path, ...flags]),
    ];
  }
  const hasCommands = runsTeamCommands(playbook, registry);
  if (
    playbook.target === null &&
    !hasCommands &&
    needsNoCluster(playbook, registry, { members: undefined, withKubernetes: false })
  )
    return [...toFill, ...suggestCommands([path])];
  const clusters = await describedClusters(io);
  const only = clusters.length === 1 ? clusters[0] : undefined;
  const onCluster = [path, "--target", only ?? "cluster:NAME"];
  const advice = only === undefined ? [NAME_ADVICE] : [];
  const needsOwnCluster =
    playbook.target === null &&
    (hasCommands ||
      examples.length > 0 ||
      missingCapability(playbook, registry, { capabilities: WITHOUT_MACHINES }) !== null);
  if (needsOwnCluster) return [...toFill, ...advice, ...suggestCommands(onCluster)];
  return [
    ...toFill,
    ...suggestCommands([path]),
    "",
    say`These commands use a disposable cluster. To see whether the playbook fits yours:`,
    `  firedrill plan ${shellWords(onCluster)}`,
    ...advice,
  ];
}

const NAME_ADVICE = say`For NAME, see firedrill target list, or add a cluster with firedrill target add.`;

function suggestCommands(words: readonly string[]): readonly Text[] {
  return [
    say`See what it would do:  firedrill plan ${shellWords(words)}`,
    say`Run it:                firedrill run ${shellWords(words)}`,
  ];
}

function listExamples({ parameters }: Playbook): readonly string[] {
  return Object.entries(parameters)
    .filter(([name, { value }]) => OWN_NAMES.has(name) && !LAB_NAMESPACES.has(value))
    .filter(([name, { value }]) => value !== "" || name === "address")
    .map(
      ([name, { value, description }]) =>
        `  ${name}: ${JSON.stringify(value)}  # ${description ?? ""}`,
    );
}
