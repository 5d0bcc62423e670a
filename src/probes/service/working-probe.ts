// Names the probe that sends one destination's requests, and describes it for the journal.
import type { ProbeSpec } from "../../core/probe.ts";
import type { ProbePlaced } from "../../core/records/customers.ts";
import { describeRequest, type RequestSettings } from "../request/fields.ts";
import type { Destination } from "./requests.ts";

export interface WorkingProbe {
  readonly spec: ProbeSpec;
  readonly placed: ProbePlaced;
}

/** A request that worked before the fault. */
export interface Chosen {
  readonly destination: Destination;
  readonly settings: RequestSettings;
}

export function describeWorkingProbe(
  {
    probe,
    destinations,
  }: { readonly probe: ProbeSpec; readonly destinations: readonly Destination[] },
  { destination, settings }: Chosen,
  { node, zone }: { readonly node: string; readonly zone: string | null },
): WorkingProbe {
  const { subject, workloads, route, isOnlooker = false } = destination;
  const id = [
    // Objectives bind probes by the part before the first "@".
    isOnlooker ? `${probe.id}-others` : probe.id,
    ...(destinations.length > 1 || isOnlooker ? [subject] : []),
    ...(zone === null ? [] : [zone]),
  ].join("@");
  return {
    spec: { ...probe, id, params: settings },
    placed: {
      probe: id,
      subject,
      request: describeRequest(settings),
      connection: settings.connection ?? "new",
      node,
      ...(workloads && { workloads }),
      ...(route && { route }),
      ...(isOnlooker && { isOnlooker }),
    },
  };
}
