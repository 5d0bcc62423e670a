// Fills in what an author may leave out, before the parser reads the document.
// It only adds keys, so every problem keeps its place in the file.

import type { Drill } from "../../core/drill.ts";
import type { Registry } from "../../core/playbook.ts";
import { messageText, say } from "../../text/say.ts";
import { isObject, ownField } from "../../util/json.ts";
import { OBJECTIVE_KEYS } from "../measuring.ts";
import { API_PROBES, type Raw, STANDARD_PROBES } from "./standard.ts";

export interface Filled {
  readonly root: unknown;
  /** Ids of the standard probes that were added. */
  readonly probes: readonly string[];
  /** Those of them that the target must support, because a limit rests on them. */
  readonly required: readonly string[];
  readonly turnedOff: readonly string[];
}

export function fillDefaults(root: unknown, registry: Registry): Filled {
  const [metadata, spec] = [ownField(root, "metadata"), ownField(root, "spec")];
  if (!isObject(root) || !isObject(spec)) return { root, probes: [], required: [], turnedOff: [] };
  const drills = listMaps(spec["method"]).flatMap((step) => findDrill(step, registry) ?? []);
  const written = spec["probes"] ?? {};
  const optional = new Set(
    listMaps(spec["objectives"]).filter((each) => each["optional"] === true),
  );
  const limits = [
    ...listMaps(spec["objectives"]),
    ...listMaps(ownField(spec["guards"], "stopWhen")),
  ];
  const wanted = new Set([
    ...listWatchers(spec, drills),
    ...listNamedProbes([...limits, ...listMaps(spec["accept"])]),
  ]);
  const added = Object.entries({ ...STANDARD_PROBES, ...watchDeleted(spec, registry) }).filter(
    ([id, probe]) =>
      wanted.has(id) &&
      ownField(written, id) === undefined &&
      registry.probes.some((kind) => kind.id === ownField(probe, "type")),
  );
  const recoverWithin = drills.some(({ watchers }) => watchers.includes("workloads")) ? "6m" : "2m";
  const filled = {
    ...spec,
    ...fillNames(spec, "objectives", "id", nameObjective),
    ...fillNames(
      { method: mapMaps(spec["method"], (step) => fillHold(step, registry)) },
      "method",
      "name",
      (step) => nameStep(step, registry),
    ),
    probes: isObject(written) ? Object.fromEntries([...fillProbes(written), ...added]) : written,
    after: withDefaults(spec["after"] ?? {}, { recoverWithin }),
  };
  const title =
    drills.findLast(({ takesSnapshot }) => !takesSnapshot)?.title ??
    String(ownField(metadata, "name"));
  return {
    root: {
      ...root,
      ...(metadata !== undefined && { metadata: withDefaults(metadata, { title }) }),
      spec: filled,
    },
    probes: added.map(([id]) => id),
    required: listNamedProbes(limits.filter((each) => !optional.has(each))),
    turnedOff: Object.keys(STANDARD_PROBES).filter((id) => ownField(written, id) === false),
  };
}

/**
 * Whether the playbook gets standard probes. With two sites, each probe needs a site. A copy of a
 * backup has no cluster to watch.
 */
export function watchesCluster(hasSites: boolean, drills: readonly Drill[]): boolean {
  return !hasSites && drills.some(({ rehearsesBackup }) => !rehearsesBackup);
}

/** A cluster-wide probe wouldn't miss the workloads of a deleted namespace. */
function watchDeleted(spec: Raw, registry: Registry): Raw {
  const params = listMaps(spec["method"]).find((step) =>
    deletesWorkloads(findDrill(step, registry)),
  )?.["with"];
  const named = ownField(params, "namespace") ?? ownField(params, "namespaces");
  if (typeof named !== "string" || named === "") return {};
  return {
    workloads: {
      ...STANDARD_PROBES["workloads"],
      kind: "all",
      namespace: named.split(",")[0]?.trim(),
    },
  };
}

function deletesWorkloads(drill: Drill | undefined): boolean {
  return (
    (drill?.scenario === "data" || drill?.scenario === "backup") &&
    drill.watchers.includes("workloads")
  );
}

function listWatchers(spec: Raw, drills: readonly Drill[]): readonly string[] {
  if (!watchesCluster(spec["sites"] !== undefined, drills)) return [];
  const mayHitEtcd = drills.some(({ needs }) => needs.includes("etcd") || !needs.includes("kube"));
  const written = listMaps(Object.values(isObject(spec["probes"]) ? spec["probes"] : {}));
  // The author's own probe of the same kind stands in, whatever its id.
  const isWritten = (id: string): boolean =>
    written.some((probe) => isSameKind(probe, STANDARD_PROBES[id] ?? {}));
  return [
    ...(mayHitEtcd ? ["etcd-write"] : []),
    ...API_PROBES,
    ...drills.flatMap(({ watchers }) => watchers),
  ].filter((id) => !isWritten(id));
}

function isSameKind(probe: Raw, standard: Raw): boolean {
  if (probe["type"] !== standard["type"]) return false;
  if (!String(probe["type"]).startsWith("api-")) return true;
  const isNew = ({ connection }: Raw): boolean => connection === "new";
  return (
    isNew(probe) === isNew(standard) && probe["through"] !== "servers" && probe["cached"] !== true
  );
}

function listNamedProbes(entries: readonly Raw[]): readonly string[] {
  return entries
    .flatMap(({ probe, probes }) => [probe, probes].flat())
    .filter((id) => typeof id === "string");
}

/** A probe with a standard id gets the standard's pace, unless it gives its own. */
function fillProbes(written: Raw): readonly (readonly [string, unknown])[] {
  return Object.entries(written).flatMap(([id, probe]) => {
    if (!Object.hasOwn(STANDARD_PROBES, id)) return [[id, probe] as const];
    const { kind: _kind, ...standard } = STANDARD_PROBES[id] ?? {};
    const isStandard = ownField(probe, "type") === standard["type"];
    return probe === false
      ? []
      : [[id, isStandard ? withDefaults(probe, standard) : probe] as const];
  });
}

function fillHold(step: Raw, registry: Registry): Raw {
  const drill = findDrill(step, registry);
  const params = step["with"] ?? {};
  if (drill === undefined || "healsWithin" in step || "rise" in step || !isObject(params))
    return step;
  const lasts = drill.params.safeParse(params).success && drill.bind(params).goal !== undefined;
  return lasts ? { hold: "auto", ...step } : step;
}

function fillNames(parent: Raw, list: string, key: string, suggest: (entry: Raw) => string): Raw {
  if (parent[list] === undefined) return {};
  const taken = new Set(listMaps(parent[list]).map((entry) => entry[key]));
  const separator = key === "id" ? "-" : " ";
  return {
    [list]: mapMaps(parent[list], (entry) =>
      key in entry ? entry : { [key]: takeName(suggest(entry), taken, separator), ...entry },
    ),
  };
}

/** Numbers a name that is taken, and marks the result as taken. */
export function takeName(wanted: string, taken: Set<unknown>, separator = " "): string {
  let name = wanted;
  for (let number = 2; taken.has(name); number++) name = `${wanted}${separator}${number}`;
  taken.add(name);
  return name;
}

function nameObjective(objective: Raw): string {
  const key = OBJECTIVE_KEYS.find((each) => each in objective) ?? "objective";
  return key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Literal sentences, so that reports can translate them. */
export const STEP_NAMES = {
  undo: messageText(say`Undo the fault`),
  check: messageText(say`Run the checks`),
  hold: messageText(say`Wait a while`),
  runbook: messageText(say`Follow the runbook`),
};

function nameStep(step: Raw, registry: Registry): string {
  return (
    findDrill(step, registry)?.title ??
    Object.entries(STEP_NAMES).find(([kind]) => kind in step)?.[1] ??
    "Step"
  );
}

function findDrill(step: Raw, { drills }: Registry): Drill | undefined {
  return drills.find(({ id }) => id === step["drill"]);
}

function withDefaults(value: unknown, defaults: Raw): unknown {
  return isObject(value) ? { ...defaults, ...value } : value;
}

function listMaps(value: unknown): readonly Raw[] {
  return Array.isArray(value) ? value.filter(isObject) : [];
}

function mapMaps(value: unknown, change: (entry: Raw) => Raw): unknown {
  return Array.isArray(value)
    ? value.map((entry: unknown) => (isObject(entry) ? change(entry) : entry))
    : value;
}
