// Names the probe that sends one destination's requests, and describes it for the journal.
import type { ProbeSpec } from "../../core/probe.ts";
import type { ProbePlaced } from "../../core/records/customers.ts";
import {
  describeRequest,
  findExpectedRefusal,
  type RequestSettings,
  readRequestTarget,
} from "../request/fields.ts";
import type { Destination } from "./requests.ts";

export interface WorkingProbe {
  readonly spec: ProbeSpec;
  readonly placed: ProbePlaced;
}

/** A request that worked before the fault. */
export interface Chosen {
  readonly destination: Destination;
  readonly settings: RequestSettings;
  /** Replaces the probe's own, for a costly or slow request. */
  readonly pace?: {
    readonly everyMs: number;
    readonly deadlineMs?: number;
    readonly slowPageMs?: number;
  };
}

export function describeWorkingProbe(
  {
    probe,
    destinations,
  }: { readonly probe: ProbeSpec; readonly destinations: readonly Destination[] },
  { destination, settings, pace }: Chosen,
  { node, zone }: { readonly node: string; readonly zone: string | null },
): WorkingProbe {
  const { subject, workloads, route, isOnlooker = false } = destination;
  const { team } = settings;
  const { slowPageMs, ...timing } = {
    ...(team && { everyMs: team.everyMs, deadlineMs: team.deadlineMs ?? probe.deadlineMs }),
    ...pace,
  };
  const { pagePath, ...target } = readRequestTarget(settings);
  const slow = slowPageMs === undefined ? null : { slowPageMs };
  const id = [
    // Objectives bind probes by the part before the first "@".
    isOnlooker ? `${probe.id}-others` : probe.id,
    ...(destinations.length > 1 || isOnlooker ? [subject] : []),
    ...(zone === null ? [] : [zone]),
    ...(slow === null ? [] : ["slow"]),
  ].join("@");
  return {
    spec: { ...probe, ...timing, id, params: { ...settings, ...slow } },
    placed: {
      probe: id,
      subject,
      request: describeRequest(settings),
      ...target,
      ...(team === undefined ? pagePath !== undefined && { pagePath } : { isListed: true }),
      ...(findExpectedRefusal(settings) !== undefined && { expectsRefusal: true }),
      connection: /^(http|grpc)/i.test(settings.url) ? (settings.connection ?? "new") : "new",
      node,
      ...(workloads && { workloads }),
      ...(route && { route }),
      ...(isOnlooker && { isOnlooker }),
      ...slow,
    },
  };
}

/** Gives a request that an earlier pod sends too an id of its own, which ends in its node. */
export function nameRepeats(working: readonly WorkingProbe[]): readonly WorkingProbe[] {
  return working.map(({ spec, placed }, index) => {
    if (working.findIndex((each) => each.spec.id === spec.id) === index) return { spec, placed };
    const id = `${spec.id}@${placed.node}`;
    return {
      spec: { ...spec, id, params: { ...spec.params, job: id } },
      placed: { ...placed, probe: id, repeats: spec.id },
    };
  });
}
