// Builds the report of `firedrill check` from what was read of a cluster. Runs every rule once,
// separates accepted findings, and lists what could not be checked and why.
import { OTHER_SERVER } from "../../core/kube/control-plane/balanced-metrics.ts";
import { distinctTexts } from "../../text/lists.ts";
import { type Language, messageText, say, type Text } from "../../text/say.ts";
import { isFailure, type Missing, type Read } from "../predictions/read/missing.ts";
import {
  type Acceptance,
  NOT_CHECKED,
  type NotChecked,
  type ReadinessFinding,
  type ReadinessReport,
  SEVERITIES,
} from "./core/records.ts";
import type { Rule, RuleFinding, Unchecked } from "./rule.ts";
import type { ClusterFacts, Item } from "./seen.ts";

const MISSING_TEXT = {
  noKube: () => say`this target has no Kubernetes`,
  noNodes: () => say`cannot log in to any node: add SSH to the cluster's profile`,
  oneMachine: () => say`the whole cluster runs on this one machine`,
  noEtcd: () =>
    say`etcd is not visible in the API, and Firedrill cannot log in to a node to find it`,
  noEtcdAccess: () =>
    say`cannot reach etcd from here: add its hosts or endpoints to firedrill.config.yaml`,
  forbidden: (resource: Text) =>
    say`not allowed to read ${resource}: grant access with a ClusterRole`,
  failed: (why: Text) => why,
  notServed: (what: Text) => say`the cluster does not serve ${what}`,
  unsupported: (why: Text) => why,
  otherServer: () => OTHER_SERVER,
  notSampled: () => say`metrics were not sampled: run again without "--sample 0s"`,
  disposable: () => say`a disposable cluster needs no backup`,
};

export interface JudgeInput {
  readonly cluster: { readonly [K in Item]?: Read<ClusterFacts[K]> };
  readonly rules: readonly Rule[];
  readonly accepted: readonly Acceptance[];
  readonly target: ReadinessReport["target"];
  /** How the user selected the target. Default: by its name. */
  readonly targetFlags?: string;
  readonly at: Date;
  readonly prediction?: ReadinessReport["prediction"];
}

/** Runs the rules. Pure: the same snapshot gives the same report, in any language. */
export function judge(
  { cluster: snapshot, rules, accepted, target, targetFlags, at, prediction }: JudgeInput,
  language: Language,
): ReadinessReport {
  const print = (text: Text): string => messageText(text, language);
  const flags = targetFlags ?? `--target ${target.type}:${target.name}`;
  const judged = rules.map((rule) => ({
    rule,
    results: judgeOne(rule, snapshot, at.getTime(), flags),
  }));
  const found = judged
    .flatMap(({ rule, results }) =>
      results
        .filter((each): each is RuleFinding => "what" in each)
        .map((each) => toFinding(rule, each, print)),
    )
    .toSorted((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
  const today = at.toISOString().slice(0, 10);
  const sorted = found.map((finding) => {
    const entries = accepted.filter((entry) => matchesAcceptance(entry, finding.id));
    const acceptance = entries.find(({ until }) => until >= today);
    return { finding, acceptance, expired: acceptance === undefined ? entries[0] : undefined };
  });
  const notChecked = judged.flatMap(({ rule: { id: rule }, results }) =>
    results.flatMap((each): readonly NotChecked[] => {
      if (!("unchecked" in each)) return [];
      const why = print(each.unchecked);
      if (each.isUnread !== true) return [{ rule, why }];
      const acceptance = accepted.find(
        (entry) => entry.until >= today && matchesAcceptance(entry, NOT_CHECKED + rule),
      );
      return [{ rule, why, unread: true, ...(acceptance && { acceptance }) }];
    }),
  );
  const unread = notChecked.filter((each) => each.unread).map(({ rule }) => rule);
  const ids = [...found.map(({ id }) => id), ...unread.map((rule) => NOT_CHECKED + rule)];
  // One baseline serves checks with and without a prediction, and an unread rule may hide a finding.
  const isJudged = ({ finding }: Acceptance): boolean =>
    finding.replace(NOT_CHECKED, "").startsWith("loss-") === (prediction !== undefined) &&
    !unread.includes(finding.split("/")[0] ?? "");
  return {
    schema: "firedrill.dev/check/v1",
    checkedAt: at.toISOString(),
    target,
    rules: rules.map(({ id, title, why, fix, source }) => ({
      id,
      title: print(title),
      why: print(why),
      fix: print(fix),
      source,
    })),
    findings: sorted.flatMap(({ finding, acceptance, expired }) =>
      acceptance === undefined ? [{ ...finding, ...(expired && { expired }) }] : [],
    ),
    accepted: sorted.flatMap(({ finding, acceptance }) =>
      acceptance === undefined ? [] : [{ ...finding, acceptance }],
    ),
    notChecked,
    passed: judged.flatMap(({ rule, results }) => (results.length === 0 ? [rule.id] : [])),
    unmatched: accepted.filter(
      (entry) => isJudged(entry) && !ids.some((id) => matchesAcceptance(entry, id)),
    ),
    ...(prediction && { prediction }),
  };
}

function judgeOne(
  rule: Rule,
  snapshot: JudgeInput["cluster"],
  nowMs: number,
  targetFlags: string,
): readonly (RuleFinding | Unchecked)[] {
  const reads = rule.needs.map((item): Read<unknown> => {
    const read = snapshot[item];
    if (read === undefined) throw new Error(`${item} was not read`);
    return read;
  });
  const reasons = reads.flatMap((read) => ("missing" in read ? [read.missing] : []));
  if (reasons.length > 0) return listMissing(reasons);
  const seen = Object.fromEntries(
    Object.entries(snapshot).flatMap(([item, read]) =>
      "value" in read ? [[item, read.value]] : [],
    ),
  );
  const gaps = reads.flatMap((read) => ("value" in read ? (read.gap ?? []) : []));
  return [...rule.judge(seen as unknown as ClusterFacts, nowMs, targetFlags), ...listMissing(gaps)];
}

/** A rule that doesn't apply here is no promise, whatever else it could not read. */
function listMissing(reasons: readonly Missing[]): readonly Unchecked[] {
  const isUnread = reasons.every(isFailure);
  return distinctTexts(reasons.map(({ kind, detail }) => MISSING_TEXT[kind](detail))).map(
    (unchecked) => ({ unchecked, isUnread }),
  );
}

function toFinding(
  { id, severity }: Rule,
  found: RuleFinding,
  print: (text: Text) => string,
): ReadinessFinding {
  const { subject, what, evidence = [], fix } = found;
  return {
    id: subject === "" ? id : `${id}/${subject}`,
    rule: id,
    severity: found.severity ?? severity,
    subject,
    what: print(what),
    evidence: evidence.map(print),
    ...(fix !== undefined && { fix: print(fix) }),
  };
}

/** A trailing star matches any suffix. An entry for findings never accepts an unread rule. */
function matchesAcceptance({ finding }: Acceptance, id: string): boolean {
  if (id.startsWith(NOT_CHECKED) && !finding.startsWith(NOT_CHECKED)) return false;
  return finding.endsWith("*") ? id.startsWith(finding.slice(0, -1)) : id === finding;
}
