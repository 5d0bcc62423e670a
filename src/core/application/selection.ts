// Chooses workloads by a short text, such as "all,-db" or "shop/*".
import { z } from "zod";
import { isSystemNamespace } from "../kube/workload-status.ts";

const ENTRY = String.raw`\s*-?(?:[a-z0-9][a-z0-9-]*/)?(?:[a-z0-9][a-z0-9.-]*|\*)\s*`;

export function selectionField(): z.ZodString {
  return z
    .string()
    .regex(new RegExp(`^${ENTRY}(?:,${ENTRY})*$`), {
      error: 'write all, or names such as "web,shop/api"; "all,-db" leaves one out',
    })
    .meta({ examples: ["all"] });
}

export const SELECTION_HELP =
  "all (outside the system's namespaces), or a list of NAME, NAMESPACE/NAME and NAMESPACE/*. A minus leaves one out: all,-db.";

export interface Selection {
  /** `workload` is "NAMESPACE/NAME". */
  readonly includes: (workload: string) => boolean;
  /** Whether an entry with a minus names it. */
  readonly leavesOut: (workload: string) => boolean;
  /** Whether an entry names this very workload, unlike "all" and "shop/*". */
  readonly names: (workload: string) => boolean;
  /** The wanted entries that match none of these workloads. */
  readonly listUnmatched: (workloads: readonly string[]) => readonly string[];
}

export function parseSelection(text: string): Selection {
  const entries = text.split(",").map((entry) => entry.trim());
  const unwanted = entries.flatMap((entry) => (entry.startsWith("-") ? [entry.slice(1)] : []));
  const named = entries.filter((entry) => !entry.startsWith("-"));
  const wanted = named.length === 0 ? ["all"] : named;
  const leavesOut = (workload: string): boolean =>
    unwanted.some((entry) => matchesEntry(entry, workload));
  return {
    leavesOut,
    names: (workload) =>
      named.some(
        (entry) => entry !== "all" && !entry.endsWith("*") && matchesEntry(entry, workload),
      ),
    includes: (workload) =>
      wanted.some((entry) => matchesEntry(entry, workload)) && !leavesOut(workload),
    listUnmatched: (workloads) =>
      wanted.filter(
        (entry) => entry !== "all" && !workloads.some((each) => matchesEntry(entry, each)),
      ),
  };
}

const NAMESAKE_KINDS = ["deployment", "statefulset", "daemonset", "pod", "custom"] as const;
/** The suffix that tells two workloads of one name apart. */
export type NamesakeKind = (typeof NAMESAKE_KINDS)[number];
const KIND_SUFFIX = new RegExp(`\\.(?:${NAMESAKE_KINDS.join("|")})$`);

/** Drops the kind from a workload's name: "shop/db" for "shop/db.statefulset". */
export function withoutKind(workload: string): string {
  return workload.replace(KIND_SUFFIX, "");
}

/**
 * Whether an entry names the workload. "db" also matches "db.statefulset", so that "-db" spares
 * every workload of that name.
 */
export function matchesEntry(entry: string, workload: string): boolean {
  return matchesName(entry, workload) || matchesName(entry, withoutKind(workload));
}

function matchesName(entry: string, workload: string): boolean {
  const [namespace, name] = workload.split("/");
  if (entry.includes("/")) return entry === workload || entry === `${namespace}/*`;
  return !isSystemNamespace(namespace) && ["all", "*", name].includes(entry);
}
