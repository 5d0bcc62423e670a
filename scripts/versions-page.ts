// Generates the tables of versions and of stability in docs/reference/versions.md.
import {
  DOWNLOADS,
  HELM_VERSION,
  IMAGES,
  KIND_NODES,
  KIND_VERSION,
  minorVersion,
  NODE_JS,
  SUPPORTED,
} from "../src/core/versions.ts";
import { table } from "./markdown-table.ts";
import { fillFullTables } from "./stability-tables.ts";

const START = '<!-- The tables from here to "etcd" are generated from src/core/versions.ts. -->\n';
const END = "\n## etcd\n";

const USED_BY: Readonly<Record<keyof typeof IMAGES, string>> = {
  pause: "sample workloads and canaries, if no node names its own",
  busybox: "pods that reach a node, read a `pvc://` backup, or stand in for restored ones",
  volumeLedger: "the probe `volume-ledger`",
  serviceProbe: "the probe `service`",
};

/** Replaces the generated part of the page. */
export function versionsPage(page: string): string {
  const [start, end] = [page.indexOf(START), page.indexOf(END)];
  if (start < 0 || end < start) throw new Error(`versions.md needs ${START} and then ${END}`);
  const programs = Object.entries(SUPPORTED).map(([program, { oldest, newest }]) => [
    program,
    oldest === newest ? oldest : `${oldest} to ${newest}`,
  ]);
  const downloads = DOWNLOADS.map(({ program, version, digests }) => [
    program,
    minorVersion(version) === SUPPORTED[program].usual ? `**${version}**` : version,
    Object.keys(digests).join(", "),
  ]);
  const nodes = Object.entries(KIND_NODES).map(([minor, node]) => [
    minor,
    `\`${node.image}\``,
    `${node.oldestKind} or newer`,
    node.needsCgroupV2 ? "v2" : "v1 or v2",
  ]);
  const images = Object.entries(IMAGES).map(([use, image]) => [
    `\`${image}\``,
    USED_BY[use as keyof typeof IMAGES],
  ]);
  return `${page.slice(0, start)}${START}
${table(
  ["program", "made for"],
  [
    ...programs,
    ["kind", `[depends on the node image](#node-images); the CI files install ${KIND_VERSION}`],
    ["helm, for `--deploy`", `3 and 4; the GitLab template installs ${HELM_VERSION}`],
    ["Node", `${NODE_JS.runner} and newer`],
  ],
)}

Not all of these were run: see [what was run on what](#what-was-run-on-what).

## Downloads

Firedrill [downloads a program](../reference/environment.md#programs-that-firedrill-starts) that the machine
lacks, and checks it against a pinned checksum. It takes the bold version unless it needs another.

${table(["program", "version", "for"], downloads)}

## Node images

\`--rebuild\` takes these when the snapshot's own patch release has no image.

${table(["Kubernetes", "image", "kind", "cgroups"], nodes)}

## Images that run in your cluster

Mirror these if your nodes can't reach their registries.

${table(["image", "used by"], images)}
${fillFullTables(page.slice(end))}`;
}
