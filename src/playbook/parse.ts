// Turns a playbook's YAML into a typed playbook, or into all of its problems.
import type { Playbook, Problem, Registry } from "../core/playbook.ts";
import { storedKey } from "../core/playbook-names.ts";
import { didYouMean } from "../util/did-you-mean.ts";
import { sha256 } from "../util/digest.ts";
import { isObject, ownField } from "../util/json.ts";
import { formatSize } from "../util/size.ts";
import { checkReferences } from "./check-references.ts";
import { checkRehearsals } from "./check-rehearsals.ts";
import { checkSites } from "./check-sites.ts";
import { fillDefaults } from "./defaults/fill.ts";
import { offerDefaults } from "./defaults/offer.ts";
import { readExpectations } from "./expectation.ts";
import { plainValue } from "./expression.ts";
import { checkSchema, describe, type Judge } from "./judge.ts";
import { locateFinding, makeProblem } from "./locate-finding.ts";
import { readLifelines, readObjectives, readProbes, readSentinel } from "./measuring.ts";
import { readMethod } from "./method.ts";
import { findForeignFile, findUnrelatedFile } from "./other-yaml.ts";
import { readParameters } from "./parameters.ts";
import { type Finding, sortProblems, unreadableProblem } from "./problem.ts";
import { checkRunbookSteps } from "./runbook-step.ts";
import { toAlerting } from "./schema/alerting.ts";
import { toCanarySpec } from "./schema/canaries.ts";
import {
  API_V1,
  API_VERSION,
  COUNT_RULE,
  type PlaybookShape,
  playbookShape,
} from "./schema/schema.ts";
import { digestSpec } from "./schema/spec-digest.ts";
import { toTargetSpec } from "./schema/target-spec.ts";
import { checkSources, type NamedFile } from "./sources.ts";
import { readStops, type Stops } from "./stops.ts";
import { readTree, type Tree } from "./tree.ts";

/** A hundred times the size of any real playbook. */
export const MAX_PLAYBOOK_BYTES = 1024 * 1024;

/** Pseudo file name for problems in `--set` overrides. */
export const SET_FILE = "--set";

const MOVE_TO_V2 = "CHANGELOG.md#move-a-v1-playbook-to-v2";

export interface ParseOptions {
  /** Overrides of parameters as text, by NAME, or by PLAYBOOK.NAME for one playbook. */
  readonly set: Readonly<Record<string, string>>;
  /** Values from a suite; `set` overrides them. */
  readonly preset?: Preset | undefined;
  /** Values of whole suites, for the parameters that it declares. A later one overrides, as does `preset`. */
  readonly shared?: readonly Preset[] | undefined;
  /** `set` applies to several playbooks, so this one need not declare all of its names. */
  readonly isShared?: boolean;
}

export interface Preset {
  readonly set: Readonly<Record<string, string>>;
  /** Locates a finding in the suite file. */
  readonly place: (finding: Finding) => Problem;
}

/** A file that a step uses, with a function that locates its problems in the playbook. */
export interface PlaybookFile extends NamedFile {
  readonly problem: (found: Pick<Finding, "code" | "message"> & Partial<Finding>) => Problem;
}

export type Parsed =
  | {
      readonly playbook: Playbook;
      readonly files: readonly PlaybookFile[];
      /** Locates a problem that only shows with the files at hand. */
      readonly place: (finding: Finding) => Problem;
    }
  | { readonly problems: readonly Problem[] };

/** Parses a playbook and fills in all defaults, or returns all problems. No side effects. */
export function parsePlaybook(
  text: string,
  file: string,
  registry: Registry,
  options: ParseOptions,
): Parsed {
  const size = Buffer.byteLength(text);
  if (size > MAX_PLAYBOOK_BYTES) {
    return {
      problems: [
        unreadableProblem(
          file,
          `the file is ${formatSize(size)}; the limit for a playbook is ${formatSize(MAX_PLAYBOOK_BYTES)}`,
          "check that it is a playbook",
        ),
      ],
    };
  }
  // Only NUL marks a file as binary; YAML itself rejects other control characters.
  if (text.includes("\0"))
    return {
      problems: [unreadableProblem(file, "the file is binary", "check that it is a playbook")],
    };
  // The byte order mark counts only toward the file's digest.
  const body = text.startsWith("\ufeff") ? text.slice(1) : text;
  const { tree, lines, problems: textProblems } = readTree(body);
  const foreign = findForeignFile(body);
  if (foreign !== null)
    return { problems: [makeProblem(foreign.span, foreign, file, body, lines)] };
  const problems: Problem[] = textProblems.map((found) =>
    makeProblem(found.span, found, file, body, lines),
  );
  const refuse = (): Parsed => {
    const unrelated = problems.length > 1 ? findUnrelatedFile(body) : null;
    return {
      problems:
        unrelated === null
          ? sortProblems(problems)
          : [makeProblem(unrelated.span, unrelated, file, body, lines)],
    };
  };
  if (tree === null) return refuse();
  const report = (finding: Finding): void => {
    const span = locateFinding(tree, finding, body);
    // An unreadable value was already reported, so skip the type or value error that follows from
    // it.
    const isConsequence = finding.code === "wrong-type" || finding.code === "bad-value";
    if (
      isConsequence &&
      textProblems.some((found) => found.span.start >= span.start && found.span.start < span.end)
    )
      return;
    problems.push(makeProblem(span, finding, file, body, lines));
  };
  const set = overridesFor(tree, options.set);
  const reportSet = (finding: Finding): void => {
    const { code, message, hint } = finding;
    const { preset, shared = [], isShared } = options;
    const name = String(finding.path[0]);
    const source = [...shared, preset].findLast((each) => Object.hasOwn(each?.set ?? {}, name));
    if (source !== undefined && !Object.hasOwn(set, name)) {
      if (source === preset || code !== "unknown-parameter") problems.push(source.place(finding));
      return;
    }
    if (isShared === true && code === "unknown-parameter") return;
    problems.push({
      file: SET_FILE,
      line: 1,
      column: 1,
      endColumn: 1 + String(finding.path[0]).length,
      code,
      message,
      hint: hint ?? null,
    });
  };
  const document = readDocument(tree, registry, { ...options, set }, report, reportSet);
  if (problems.length === 0 && document !== null && onlyWaits(document)) {
    const message = "the playbook only waits, so it would pass without testing anything";
    report({
      code: "nothing-measures",
      message,
      hint: "add a drill, a check or an objective",
      path: ["spec", "method"],
      at: "key",
    });
  }
  if (problems.length > 0 || document === null) return refuse();
  const { files, ...parts } = document;
  const place = (finding: Finding): Problem =>
    makeProblem(locateFinding(tree, finding, body), finding, file, body, lines);
  return {
    playbook: { file, sha256: sha256(text), specDigest: digestSpec(tree), ...parts },
    files: files.map((named) => ({
      ...named,
      problem: (found) => place({ path: named.path, ...found }),
    })),
    place,
  };
}

/**
 * PLAYBOOK.NAME wins over NAME. Another playbook's override keeps its prefix, so it is an unknown
 * parameter here.
 */
function overridesFor(tree: Tree, set: ParseOptions["set"]): ParseOptions["set"] {
  const entries = Object.entries(set);
  if (!entries.some(([key]) => key.includes("."))) return set;
  const bare = plainValue(tree, null, () => undefined, new Set());
  const prefix = `${String(ownField(ownField(bare, "metadata"), "name"))}.`;
  const own = entries
    .filter(([key]) => storedKey(key).startsWith(prefix))
    .map(([key, value]) => [storedKey(key).slice(prefix.length), value] as const);
  return Object.fromEntries([
    ...entries.filter(([key]) => !storedKey(key).startsWith(prefix)),
    ...own,
  ]);
}

/** Whether nothing is broken, checked or sampled. */
function onlyWaits({
  method,
  objectives,
  probes,
  steadyState,
  after,
  guards,
}: Omit<Playbook, "file" | "sha256">): boolean {
  const observations = [objectives, probes, steadyState, after.expect, guards.stopWhenTrue];
  return (
    method.every(({ kind }) => kind === "hold") && observations.every(({ length }) => length === 0)
  );
}

function readDocument(
  tree: Tree,
  registry: Registry,
  options: ParseOptions,
  report: (finding: Finding) => void,
  reportSet: (finding: Finding) => void,
): (Omit<Playbook, "file" | "sha256"> & { readonly files: readonly NamedFile[] }) | null {
  const skip = new Set<string>();
  const judge: Judge = { report, skip };
  const bare = plainValue(tree, null, report, skip);
  const foreign = detectForeignYaml(bare);
  if (foreign !== null) {
    report(foreign);
    return null;
  }
  const parameters = readParameters(
    ownField(ownField(bare, "spec"), "parameters"),
    Object.assign(
      {},
      ...[...(options.shared ?? []), options.preset, options].map((each) => each?.set),
    ),
    judge,
    reportSet,
  );
  const written = plainValue(tree, parameters.values, report, skip);
  const filled = fillDefaults(written, registry);
  const { root } = filled;
  const spec = ownField(root, "spec");
  const shape = checkSchema(playbookShape, root, [], judge);
  const expectations = (raw: unknown, path: readonly string[]) =>
    readExpectations(raw, ["spec", ...path], registry, judge);
  const steadyState = expectations(ownField(spec, "steadyState"), ["steadyState"]);
  const stops = readStops(ownField(ownField(spec, "guards"), "stopWhen"), registry, judge);
  const expect = expectations(ownField(ownField(spec, "after"), "expect"), ["after", "expect"]);
  const method = readMethod(ownField(spec, "method"), registry, judge);
  const probes = readProbes(ownField(spec, "probes"), registry, judge);
  const lifelines = readLifelines(
    ownField(spec, "lifelines"),
    ownField(spec, "probes"),
    registry,
    judge,
  );
  const objectives = readObjectives(ownField(spec, "objectives"), judge);
  const sentinel = readSentinel(ownField(spec, "sentinel"), judge);
  // The drills bring their probes, so a step that can't be read also hides those.
  const mayGetProbes = method.length === 0 || method.includes(undefined);
  checkReferences(root, (finding) => {
    if (mayGetProbes && finding.code === "nothing-measures") return;
    if (!skip.has(JSON.stringify(finding.path))) report(finding);
  });
  const files = checkSources({ method, expect }, registry, report);
  // Undefined parts were already reported, and the caller checks problems before it uses the
  // result.
  if (shape === undefined || sentinel === undefined) return null;
  const measured = {
    probes: dropUndefined(probes),
    lifelines: dropUndefined(lifelines),
    objectives: dropUndefined(objectives),
  };
  const resolved = {
    steadyState: dropUndefined(steadyState),
    method: dropUndefined(method),
    ...measured,
  };
  if (!method.includes(undefined)) {
    checkRunbookSteps(resolved.method, shape.spec.guards.maxDuration, report);
    checkRehearsals({ ...resolved, expect: dropUndefined(expect) }, registry, report);
  }
  const sites = Object.entries(shape.spec.sites ?? {}).map(([name, { addresses }]) => ({
    name,
    addresses,
  }));
  if (![...method, ...probes].includes(undefined))
    checkSites(
      sites.map(({ name }) => name),
      { ...resolved, expect: dropUndefined(expect) },
      registry,
      report,
    );
  const end = shape.spec.after.expect === undefined ? resolved.steadyState : dropUndefined(expect);
  const accept = shape.spec.accept.map(({ upTo, ...rest }) => ({
    ...rest,
    ...(upTo !== undefined && { upToMs: upTo }),
  }));
  const document = {
    ...plainParts(shape, stops),
    ...(accept.length > 0 && { accept }),
    ...resolved,
    ...(sites.length > 0 && { sites }),
    sentinel: sites.length > 0 ? null : sentinel,
    parameters: parameters.declared,
    ...(parameters.lookups.length === 0 ? {} : { lookups: parameters.lookups }),
    after: { ...afterTimes(shape), expect: end },
  };
  const playbook = offerDefaults(document, filled, registry);
  // Supplied undo steps move the steps that follow them.
  const findStep = (written: number): number =>
    playbook.method.findIndex(({ name }) => name === method[written]?.name);
  return { ...playbook, files: files.map((named) => ({ ...named, step: findStep(named.step) })) };
}

function afterTimes({ spec }: PlaybookShape): Omit<Playbook["after"], "expect"> {
  return {
    recoveredForMs: spec.after.recoveredFor,
    recoverWithinMs: spec.after.recoverWithin,
    soakMs: spec.after.soak,
  };
}

type PlainParts = Pick<
  Playbook,
  | "name"
  | "title"
  | "description"
  | "owner"
  | "cadence"
  | "controls"
  | "requires"
  | "environments"
  | "namespaces"
  | "gentle"
  | "target"
  | "guards"
  | "canaries"
  | "clientPaths"
  | "alerting"
  | "baselineMs"
>;

function plainParts({ metadata, spec }: PlaybookShape, stops: Stops): PlainParts {
  const { guards, target } = spec;
  const namespaces = spec.namespaces?.split(/, ?/).filter((name) => name !== "");
  return {
    name: metadata.name,
    title: metadata.title,
    description: metadata.description ?? null,
    owner: metadata.owner ?? null,
    cadence: metadata.cadence ?? null,
    controls: metadata.controls,
    requires: {
      members: countRule(spec.requires.etcd.members),
      etcdVersion: spec.requires.etcd.version ?? null,
      apiServers: countRule(spec.requires.kubernetes.apiServers),
      nodes: countRule(spec.requires.kubernetes.nodes),
    },
    environments: spec.environments,
    ...(namespaces && { namespaces: [...new Set(namespaces)] }),
    gentle: spec.gentle,
    target: target === undefined ? null : toTargetSpec(target),
    guards: {
      maxUnavailableMembers: guards.maxUnavailableMembers ?? null,
      allowQuorumLoss: guards.allowQuorumLoss,
      allowDataLoss: guards.allowDataLoss,
      allowApiOutage: guards.allowApiOutage,
      maxDurationMs: guards.maxDuration,
      ...stops,
    },
    canaries: toCanarySpec({ namespace: namespaces?.[0], ...spec.canaries }),
    ...(spec.clientPaths?.enabled === true && { clientPaths: { image: spec.clientPaths.image } }),
    alerting: toAlerting(spec.alerting),
    baselineMs: spec.baseline,
  };
}

function countRule(rule: string | number | undefined): Playbook["requires"]["members"] {
  if (rule === undefined) return null;
  const match = COUNT_RULE.exec(String(rule));
  return { op: match?.[1] === ">=" ? ">=" : "=", count: Number(match?.[2]) };
}

// YAML of no known program, or a v1 playbook, gets one problem, not one for each mismatched key.
function detectForeignYaml(root: unknown): Finding | null {
  if (!isObject(root)) {
    const hint = "run `firedrill init` for a playbook to start from";
    return {
      code: "wrong-type",
      message: `a playbook must be a map, not ${describe(root)}`,
      hint,
      path: [],
    };
  }
  const version = root["apiVersion"];
  const kind = root["kind"];
  if (
    version === undefined &&
    kind === undefined &&
    root["metadata"] === undefined &&
    root["spec"] === undefined
  ) {
    const hasTypo = Object.keys(root).some(
      (key) => didYouMean(key, ["apiVersion", "kind", "metadata", "spec"]) !== undefined,
    );
    const hint = `a playbook begins with apiVersion: ${API_VERSION}`;
    return hasTypo
      ? null
      : { code: "not-a-playbook", message: "the file is YAML, but not a playbook", hint, path: [] };
  }
  if (version === API_V1 && kind === "Playbook")
    return {
      code: "v1-playbook",
      message: `a playbook with apiVersion "${API_V1}" is no longer supported`,
      hint: `move it to ${API_VERSION}, and make a new plan if you saved one; see ${MOVE_TO_V2}`,
      path: ["apiVersion"],
    };
  if (typeof version === "string" && !version.toLowerCase().startsWith("firedrill")) {
    const message = `the file is not a playbook: its apiVersion is ${describe(version)}`;
    return {
      code: "not-a-playbook",
      message,
      hint: `a playbook begins with apiVersion: ${API_VERSION}`,
      path: ["apiVersion"],
    };
  }
  return null;
}

function dropUndefined<T>(items: readonly (T | undefined)[]): readonly T[] {
  return items.filter((item) => item !== undefined);
}
