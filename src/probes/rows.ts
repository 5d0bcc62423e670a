import { isLedgerProbe } from "../core/data/data-ledger.ts";
import type { ProbeKind, ProbeSpec } from "../core/probe.ts";
import type { ProbeRow } from "../core/records/event.ts";
import type { Connection } from "../core/target/target.ts";
import { MIN_EMPTY_INTERVALS } from "./command/intervals.ts";
import { tenths } from "./protocol.ts";

export interface PlannedRow extends ProbeRow {
  readonly params: ProbeSpec["params"];
  /** While all is well, one number in how many has a turn at all; without it each has one. */
  readonly pace?: number;
}

/** Endpoint of a row that goes through the load balancer. */
export const FRONT = "front";
/** Endpoint of a row without one. */
export const NO_ENDPOINT = "-";

/**
 * A row for each probe and, of kinds that ask several, each member or API server. The endpoints of one probe are asked in turn, spread
 * evenly over the interval: the row that is up when any endpoint answers then sees an interruption's end sooner than each alone, and no
 * burst of equal questions adds to its own latency.
 */
export function planRows(
  probes: readonly ProbeSpec[],
  kinds: readonly ProbeKind[],
  connection: Connection,
  firstT0Ms: number,
  sentinelMs = 0,
): readonly PlannedRow[] {
  const rows: PlannedRow[] = [];
  for (const [index, probe] of probes.entries()) {
    const kind = kinds.find((each) => each.id === probe.type);
    const endpoints = endpointsOf(kind?.rows ?? "single", probe, connection);
    // Probes start a little apart, so that those of equal rate do not all fire in the same millisecond.
    const probeT0Ms = firstT0Ms + ((index * STAGGER_MS) % probe.everyMs);
    const inTurn = restOf(probe, endpoints.length);
    const pace = inTurn === 1 || INWARD.has(probe.type) ? 1 : paceOf(probe, sentinelMs);
    const oneIn = probe.type === "command" ? MIN_EMPTY_INTERVALS : inTurn * pace;
    for (const [turn, endpoint] of endpoints.entries()) {
      rows.push({
        row: rows.length,
        probe: probe.id,
        type: probe.type,
        endpoint,
        everyMs: probe.everyMs,
        deadlineMs: probe.deadlineMs,
        t0Ms: tenths(probeT0Ms + (turn * probe.everyMs) / endpoints.length),
        ...(oneIn > 1 ? { oneIn } : {}),
        ...(passesApi(probe) && { throughApi: true }),
        ...(pace > 1 ? { pace } : {}),
        params: probe.params,
      });
    }
  }
  return rows;
}

/** By the API's proxy, or by port forwarding. */
function passesApi({ type, params }: ProbeSpec): boolean {
  return type === "pod-network" || (isLedgerProbe(type) && params["service"] !== undefined);
}

const STAGGER_MS = 3;
/** While all is well nobody needs to be asked more often than this, ms: the verdict is about faults, and around those every shot is fired. */
const CALM_MS = 40;
/** A row rests for fewer shots than a pause needs to count as an interruption, and never for longer than the shortest such pause, ms. */
const MAX_SAMPLES = 3;
const MAX_MS = 500;
/** They watch the cluster itself, where nothing changes without a cause that shows elsewhere first. */
const INWARD: ReadonlySet<string> = new Set(["etcd-redundancy", "kube-redundancy"]);

/** One shot in how many is fired while all is well: the endpoints of a probe take turns. */
function restOf({ type, everyMs }: ProbeSpec, endpoints: number): number {
  return Math.max(1, Math.min(INWARD.has(type) ? MAX_SAMPLES : endpoints, MAX_SAMPLES, Math.floor(MAX_MS / everyMs)));
}

function paceOf({ type, everyMs }: ProbeSpec, sentinelMs: number): number {
  const most = Math.max(1, Math.floor(CALM_MS / everyMs));
  // The sentinel's writes ride on these shots, and come as often as they were asked for.
  const stride = type === "etcd-write" ? Math.floor(sentinelMs / everyMs) : 0;
  for (let pace = most; pace > 1; pace--) if (stride % pace === 0) return pace;
  return 1;
}

function endpointsOf(rows: ProbeKind["rows"], probe: ProbeSpec, connection: Connection): readonly string[] {
  switch (rows) {
    case "per-member":
      return connection.members.map((member) => member.name);
    case "per-server":
      return probe.params["through"] === FRONT ? [FRONT] : (connection.kube?.servers ?? []).map((server) => server.name);
    case "single":
      return [NO_ENDPOINT];
  }
}
