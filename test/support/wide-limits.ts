// Real tests assert effect, undo and counted loss, which don't depend on the machine's speed.
// The simulator tests the shipped limits, and prove:truth the accuracy.
import { readFileSync, writeFileSync } from "node:fs";
import { globSync } from "tinyglobby";
import {
  type Document,
  isPair,
  isScalar,
  parse,
  parseDocument,
  type Scalar,
  stringify,
  visit,
} from "yaml";
import { type Raw, STANDARD_PROBES } from "../../src/playbook/defaults/standard.ts";
import { parseDuration } from "../../src/util/duration.ts";

/** For a probe in a test's own playbook. */
export const WIDE_PROBE = "every: 250ms, deadline: 5s";

/** Shorter durations are raised to these. A count such as `rpo: 0 writes` stays. */
const MIN_DURATIONS: Readonly<Record<string, string>> = {
  every: "250ms",
  deadline: "5s",
  rto: "5m",
  rpo: "10m",
  downFor: "5m",
  within: "2m",
  latency: "30s",
  under: "30s",
  p99: "30s",
  below: "5s",
  above: "8s",
};

const SHARES: Readonly<Record<string, string>> = {
  availability: "50%",
  failedRequests: "50%",
  percentile: "50",
};

interface Spec {
  readonly objectives?: readonly {
    readonly probes?: readonly string[];
    readonly optional?: boolean;
  }[];
  readonly probes?: Readonly<Record<string, Raw>>;
}

/** Rewrites the playbooks in a copy of the package. */
export function widenPlaybooks(copy: string): void {
  for (const file of globSync("playbooks/**/*.yaml", { cwd: copy, absolute: true })) {
    writeFileSync(file, widenLimits(readFileSync(file, "utf8")));
  }
}

/** A playbook with wide limits, probe intervals and deadlines. Its faults and layout stay. */
export function widenLimits(written: string): string {
  const text = written.includes("firedrill.dev/v2\nkind: Playbook")
    ? writePaces(writeNeededProbes(written))
    : written;
  const document = parseDocument(text);
  const edits = new Map<Scalar, string>();
  visit(document, (_position, node) => {
    if (!isPair(node)) return undefined;
    const field = String(node.key);
    if (field === "with" || field === "rise") return visit.SKIP;
    const given = followParameter(document, node.value);
    if (!isScalar(given)) return undefined;
    const wide = widenValue(field, edits.get(given) ?? String(given.value));
    if (wide !== undefined) edits.set(given, wide);
    return undefined;
  });
  return [...edits]
    .map(([{ range }, wide]) => ({ from: range?.[0] ?? 0, to: range?.[1] ?? 0, wide }))
    .toSorted((a, b) => b.from - a.from)
    .reduce((rest, { from, to, wide }) => rest.slice(0, from) + wide + rest.slice(to), text);
}

/** Writes out the standard probes that a v2 playbook needs. The others depend on the target. */
function writeNeededProbes(text: string): string {
  const { objectives = [], probes = {} } = (parse(text) as { spec: Spec }).spec;
  // etcd's probe is too fast to leave as it is, even where it is optional.
  const isNeeded = (id: string): boolean =>
    objectives.some((each) => each.probes?.includes(id) && (!each.optional || id === "etcd-write"));
  const lines = Object.entries(STANDARD_PROBES)
    .filter(([id]) => isNeeded(id) && !(id in probes))
    .map(
      ([id, probe]) => `    ${id}: ${stringify(probe, { collectionStyle: "flow", lineWidth: 0 })}`,
    )
    .join("");
  if (lines === "") return text;
  return /^ {2}probes:\n/m.test(text)
    ? text.replace(/^ {2}probes:\n/m, `$&${lines}`)
    : text.replace(/^ {2}method:/m, `  probes:\n${lines}$&`);
}

/** Writes out the interval and deadline that v2 gives a probe with a standard id. */
function writePaces(text: string): string {
  const { probes = {} } = (parse(text) as { spec: Spec }).spec;
  return text.replace(
    /^ {4}([\w-]+):( \{ |\n {6})type: ([\w-]+)/gm,
    (head, id: string, opening: string, type: string) => {
      const standard = STANDARD_PROBES[id];
      if (standard?.["type"] !== type) return head;
      const fields = ["every", "deadline"]
        .filter((field) => probes[id]?.[field] === undefined)
        .map((field) => `${field}: ${String(standard[field])}`);
      return [head, ...fields].join(opening.includes("{") ? ", " : opening);
    },
  );
}

/** A limit that is a parameter is widened at its default, so that `--set` still works. */
function followParameter(document: Document, value: unknown): unknown {
  if (!isScalar(value)) return value;
  const name = /^\$\{\{ parameters\.(\w+) \}\}$/.exec(String(value.value))?.[1];
  return name === undefined ? value : document.getIn(["spec", "parameters", name, "default"], true);
}

function widenValue(field: string, value: string): string | undefined {
  // A fixed hold would be a limit too.
  if (field === "hold" && value === "auto") return "until-recovered";
  const min = MIN_DURATIONS[field];
  if (field === "failedRequests" && /^\d+$/.test(value)) return "1000";
  if (min === undefined) return SHARES[field];
  const ms = parseDuration(value);
  return ms !== undefined && ms < (parseDuration(min) ?? 0) ? min : undefined;
}
