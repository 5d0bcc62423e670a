// Judges each workload of an application apart, and names the likely causes of its failure.

import type { Disruption } from "../../../core/application/disruption.ts";
import type { WorkloadTraits } from "../../../core/application/workload-traits.ts";
import { opFacts } from "../../../core/operations/index.ts";
import { declaredProbe } from "../../../core/records/customers.ts";
import type { ObjectiveResult } from "../../../core/records/record.ts";
import { recordedText } from "../../../core/records/recorded.ts";
import { type CheckResult, worstVerdict } from "../../../measure/checkers/checker.ts";
import { limitText } from "../../../measure/findings/names.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import { limitStrain } from "../../../measure/fold/limit-usage.ts";
import type { ObjectiveJudge } from "../../../measure/judges/run-judge.ts";
import type { Evidence } from "../../../measure/recovery.ts";
import { sentence } from "../../../text/layout.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import type { WorkloadResult, WorkloadWatched } from "../core/records.ts";
import { explainFailure } from "./explain-failure.ts";

/** Empty unless a probe watches workloads and a fault was injected. */
export function judgeWorkloads(
  collected: Collected,
  evidence: Evidence,
  judge: ObjectiveJudge,
): readonly WorkloadResult<Text>[] {
  const faults = collected.steps.flatMap(({ acts }) =>
    acts.filter(({ phase, ok }) => phase === "break" && ok),
  );
  if (faults.length === 0) return [];
  const disruptions = faults.flatMap(
    ({ op, evidence }) => opFacts(op).disrupts?.(op, evidence) ?? [],
  );
  return listWatched(collected).flatMap(
    (watched) => judgeWorkload(watched, disruptions, collected, evidence, judge) ?? [],
  );
}

export function listWatched({ entries }: Collected): readonly WorkloadWatched[] {
  return entries.filter((event) => event.type === "workload.watched").map(({ data }) => data);
}

function judgeWorkload(
  watched: WorkloadWatched,
  disruptions: readonly Disruption[],
  collected: Collected,
  evidence: Evidence,
  judge: ObjectiveJudge,
): WorkloadResult<Text> | null {
  const { traits, probes } = watched;
  const { name, kind } = traits;
  const placed = collected.placed.filter(({ probe }) => probes.includes(probe));
  const about = { name, kind, requests: placed.map(({ request }) => request) };
  const judged = collected.objectives.flatMap((spec) =>
    probes
      .filter((probe) => spec.probes.length === 0 || spec.probes.includes(declaredProbe(probe)))
      .flatMap((probe) => judge({ ...spec, probes: [probe] }) ?? []),
  );
  const worst = judged.find(({ verdict }) => verdict === worstVerdict(judged));
  const hit = disruptions.find((disruption) => isHit(traits, disruption));
  const isStuck = hit?.stuck?.some((each) => listNames(traits).includes(each)) === true;
  const hasFailedRequests = worst?.verdict === "missed";
  if (isStuck || hasFailedRequests) {
    return {
      ...about,
      verdict: "missed",
      ...(hasFailedRequests ? pickWords(worst, about.requests) : describeStuck(name, hit)),
      ...explainFailure({ watched, hit, isStuck, hasFailedRequests }, collected, evidence),
    };
  }
  const isElsewhere =
    watched.isBystander === true && (hit === undefined || watched.unasked !== undefined);
  if (isElsewhere) return null;
  // A fault that takes no pods, such as a lost etcd member, concerns every workload.
  const untested = explainUntested(watched, hit !== undefined || disruptions.length === 0);
  if (untested !== null)
    return {
      ...about,
      verdict: "inconclusive",
      measured: say`not tested`,
      because: untested,
      causes: [],
    };
  return worst === undefined
    ? null
    : { ...about, verdict: worst.verdict, ...pickWords(worst, about.requests), causes: [] };
}

type Words = Pick<WorkloadResult<Text>, "measured" | "limit" | "strain" | "because">;

function pickWords(result: ObjectiveResult<Text>, requests: readonly string[]): Words {
  const figure =
    result.spec.promise.kind === "failed-requests" && result.measuredValue !== null
      ? say`${result.measured} failed{@workload}`
      : result.measured;
  // A connection succeeds even while the application answers with errors.
  const isBare = requests.every((request) => request.startsWith("TCP "));
  return {
    measured: isBare ? say`${figure} (connections only)` : figure,
    limit: limitText(result.spec.promise),
    strain: limitStrain(result),
    because: result.because,
  };
}

/** The workload's name and those of its pods. */
function listNames({ name, pods }: WorkloadTraits): readonly string[] {
  const [namespace] = name.split("/");
  return [name, ...pods.map((pod) => `${namespace}/${pod.name}`)];
}

function isHit(traits: WorkloadTraits, disruption: Disruption): boolean {
  const { workloads = [], pods = [], nodes = [] } = disruption;
  return (
    listNames(traits).some((name) => workloads.includes(name) || pods.includes(name)) ||
    traits.pods.some(({ node }) => nodes.includes(node))
  );
}

function describeStuck(name: string, hit: Disruption | undefined): Words {
  return hit?.type === "eviction"
    ? { measured: say`drain blocked`, because: say`The drain could not evict a pod of ${name}.` }
    : { measured: say`rollout stuck`, because: say`The rollout of ${name} did not finish.` };
}

function explainUntested(
  { traits, unasked, message }: WorkloadWatched,
  wasHit: boolean,
): Text | null {
  const { name } = traits;
  const leaveOut = say`To leave it out, add "-${name}" to the parameter "workloads".`;
  if (unasked !== undefined)
    return say`${sentence(say`could not test ${name}: ${recordedText(unasked, message)}`)} ${leaveOut}{@sentences}`;
  return wasHit
    ? null
    : say`${say`The fault did not reach a pod of ${name}, so that workload was not tested.`} ${leaveOut}{@sentences}`;
}

/** The objectives already report failed requests, so this adds their causes and what is untested. */
export function checkWorkloads(workloads: readonly WorkloadResult<Text>[]): readonly CheckResult[] {
  const failed = workloads.filter(({ verdict }) => verdict === "missed");
  const explained = failed.filter(({ causes }) => causes.length > 0).map(({ name }) => name);
  return workloads.flatMap(({ name, verdict, because, causes }): readonly CheckResult[] => {
    if (verdict !== "missed") return verdict === "met" ? [] : [{ verdict, text: because }];
    if (causes.length > 0) return causes.map(({ text }) => ({ verdict, text }));
    const check = say`No setting of ${name} explains its failure. Check that it is ready only once it can serve, and still serves during its preStop hook.`;
    const text =
      explained.length === 0
        ? check
        : say`${check} ${say`If it depends on ${abbreviateList(explained)}, fix that first.`}{@sentences}`;
    return [{ verdict, text }];
  });
}
