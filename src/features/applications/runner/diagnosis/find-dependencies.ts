// Finds the workloads that a pod calls, by their addresses in its errors and in its settings. Only
// their names leave this file.

import { withoutKind } from "../../../../core/application/selection.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import type { KubeObject, Pod, Service } from "../../../../core/kube/objects.ts";
import { podReferences } from "../../../../core/kube/pod-references.ts";

export interface Neighbours {
  readonly traits: WorkloadTraits;
  readonly others: readonly WorkloadTraits[];
}

export interface DataObject extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
}

/** The ConfigMaps and Secrets of a pod's namespace. */
export type Sources = Readonly<Record<"ConfigMap" | "Secret", readonly DataObject[]>>;

const COMPLAINT =
  /err|fail|fatal|refused|reset|time.?out|timed out|unable|unavail|lost|closed|not |n't|exception/;
/** A name in a path, as in "GET /api", is not that of a host. */
const WORD = /(?<![\w.-]|(?<!\/)\/)[\w-]+/g;
const ADDRESS = /\b\d{1,3}(?:\.\d{1,3}){3}\b/g;
/** The places of a host in a setting. A bare word may as well name a user or a database. */
const HOSTS = [
  /(?:\/\/(?![^\s/"']{0,200}@)|@|tcp\()([a-z][\w-]*)/g,
  /(?<![\w./-])([a-z][\w-]{0,62})(?::\d{2,5}\b(?!@)|\.[\w-]{1,63}\.svc\b)/g,
  /(?:host|hostname|addr|address|server|endpoint|service)["']?[ \t]{0,40}[=: ][ \t]{0,40}["']?([a-z][\w-]*)/g,
];

/** Lists the other workloads that a log's error lines name, or whose Service's address they hold. */
export function listMentions(
  log: string,
  neighbours: Neighbours,
  services: readonly Service[],
): readonly string[] {
  const complaints = log
    .toLowerCase()
    .split("\n")
    .filter((line) => COMPLAINT.test(line))
    .join("\n");
  const addresses = new Set(complaints.match(ADDRESS));
  const dialled = services
    .filter(({ spec }) => addresses.has(spec?.clusterIP ?? ""))
    .map(({ metadata }) => metadata.name);
  return listNamed(
    new Set([...(complaints.match(WORD) ?? []), ...dialled]),
    complaints,
    neighbours,
  );
}

/** Lists the other workloads whose address is in a pod's variables, arguments or mounted files. */
export function listUses(pod: Pod, sources: Sources, neighbours: Neighbours): readonly string[] {
  const { containers = [], initContainers = [] } = pod.spec ?? {};
  const own = [...containers, ...initContainers].flatMap(
    ({ command = [], args = [], env = [] }) => [
      [...command, ...args].join(" "),
      ...env.map(({ name, value = "" }) => `${name}=${value}`),
    ],
  );
  const referenced = podReferences(pod).flatMap(({ kind, name }) => {
    if (kind !== "ConfigMap" && kind !== "Secret") return [];
    const { data = {} } = sources[kind].find(({ metadata }) => metadata.name === name) ?? {};
    return Object.entries(data).map(
      ([key, value]) =>
        `${key}=${kind === "Secret" ? Buffer.from(value, "base64").toString() : value}`,
    );
  });
  const text = [...own, ...referenced].join("\n").toLowerCase();
  const hosts = HOSTS.flatMap((pattern) =>
    [...text.matchAll(pattern)].map(([, host = ""]) => host),
  );
  // "db-0.db" is a pod behind the headless Service "db".
  const ofPods = hosts.map((host) => host.replace(/-\d+$/, ""));
  return listNamed(new Set([...hosts, ...ofPods]), text, neighbours);
}

/** Lists the workloads among `hosts`. One in another namespace must be named with that. */
function listNamed(
  hosts: ReadonlySet<string>,
  text: string,
  { traits, others }: Neighbours,
): readonly string[] {
  return others
    .filter(({ name, services = [] }) => {
      const [namespace, own = ""] = withoutKind(name).split("/");
      const isNeighbour = traits.name.startsWith(`${namespace}/`);
      return [own, ...services]
        .filter((host) => !isNeighbour || traits.services?.includes(host) !== true)
        .some((host) => hosts.has(host) && (isNeighbour || text.includes(`${host}.${namespace}`)));
    })
    .map(({ name }) => name);
}
