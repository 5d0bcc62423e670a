// Chooses nodes for the pods in which probes run a team's programs. The probes start those pods.

import { retryRead } from "../../core/patient-read.ts";
import type { Playbook } from "../../core/playbook.ts";
import type { ProbeSpec, ProgramPlace, ProgramPod } from "../../core/probe.ts";
import { recordField } from "../../core/records/recorded.ts";
import { atSite } from "../../core/sites/sites.ts";
import { programPod } from "../../core/target/playbook-needs.ts";
import type { Journal } from "../../journal/journal.ts";
import { serviceParams } from "../../probes/kinds/service.ts";
import { findPlaces, refuseTraffic, withPodNamespace } from "../../probes/service/pod.ts";
import { joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { GuardFinding } from "../guards/finding.ts";
import { refuse } from "../guards/guards.ts";
import {
  noPods,
  podSilenceMs,
  refuseProbe,
  runsRealPods,
  type ServiceContext,
} from "./service-probes.ts";

/** The switches of Firedrill's own pods don't turn a team's program off. */
const NO_SWITCHES = { parameters: {}, probes: [] };

/**
 * Places the pods, and only reads. Each probe with such a pod gets a finding, and its place among
 * its parameters.
 */
export async function planProgramPods(
  context: ServiceContext,
  signal: AbortSignal,
): Promise<{ readonly probes: readonly ProbeSpec[]; readonly findings: readonly GuardFinding[] }> {
  const probes: ProbeSpec[] = [];
  const findings: GuardFinding[] = [];
  for (const probe of context.playbook.probes) {
    const pod = programPod(probe, context.registry);
    if (pod === undefined) {
      probes.push(probe);
      continue;
    }
    try {
      const place = await retryRead(
        () => findPlace(atSite(context, probe.site), pod, signal),
        signal,
      );
      probes.push({ ...probe, params: { ...probe.params, place } });
      findings.push({
        guard: "requests",
        ok: true,
        ...recordField("detail", describePod(probe, pod, place)),
      });
    } catch (error) {
      findings.push(refuseProbe(NO_SWITCHES, probe, error, signal));
    }
  }
  return { probes, findings };
}

/** Refuses the run if a pod has no place. */
export async function placeProgramPods(
  context: ServiceContext & { readonly journal: Journal },
  signal: AbortSignal,
): Promise<Playbook> {
  const { probes, findings } = await planProgramPods(context, signal);
  for (const data of findings) context.journal.append({ type: "guard.checked", data });
  refuse(findings);
  return { ...context.playbook, probes };
}

async function findPlace(
  { target, plan }: ServiceContext,
  { namespace, labels }: ProgramPod,
  signal: AbortSignal,
): Promise<ProgramPlace> {
  if (target.kube === null || !runsRealPods(target)) throw noPods();
  const kube = withPodNamespace(target.kube, namespace);
  const params = serviceParams.parse({ labels });
  await refuseTraffic(kube, params, signal);
  const hit = new Set(plan.steps.flatMap(({ victims }) => victims));
  const places = await findPlaces(kube, params, hit, signal);
  return { nodes: places.flatMap(({ nodes }) => nodes), silenceMs: podSilenceMs(plan) };
}

function describePod(
  { id, everyMs }: ProbeSpec,
  { image, namespace, secrets }: ProgramPod,
  { silenceMs }: ProgramPlace,
): Text {
  return joinTexts(
    [
      say`probe "${id}" runs your program every ${formatDuration(everyMs)}, in a pod (${image}) on a node that the drill doesn't touch`,
      ...(namespace === undefined ? [] : [say`the pod runs in namespace "${namespace}"`]),
      ...secrets.map((name) => say`it gets values from Secret "${name}"`),
      say`it stops ${formatDuration(silenceMs)} after it last hears from the runner`,
    ],
    ";",
  );
}
