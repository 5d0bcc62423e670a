// Allows one run per cluster, wherever it starts. The claim is a mark on the etcd and control plane
// machines, which works without quorum, plus a Lease in kube-system for operators and for clusters
// without machines. Both are renewed during the run. A mark's age is measured by its own machine's
// clock.

import { createError, FiredrillError } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Permission } from "../../../core/kube/permission.ts";
import { joinClauses, recordField } from "../../../core/records/recorded.ts";
import type { Claim, Claimant } from "../../../core/target/precautions.ts";
import type { Residue } from "../../../core/target/target.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { runScript } from "../../../nodes/access/run-script.ts";
import { OWN } from "../../../nodes/layouts/own-paths.ts";
import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { deadline, sleep } from "../../../util/clock.ts";
import { randomHex } from "../../../util/random.ts";
import type { ClusterContext } from "../context.ts";
import {
  describeHolder,
  type Holder,
  isAliveLocally,
  ownHolder,
  parseHolder,
  refuseOther,
} from "./claim-holder.ts";
import {
  isLeaseAlive,
  LEASE,
  leaseHolder,
  microTime,
  NAMESPACE,
  outlivedMarks,
  readLease,
  releaseLease,
  type Timing,
  watchForStop,
  writeLease,
} from "./claim-lease.ts";

const FOLDER = `${OWN}/claim`;
const CALL_MS = 10_000;
const RELEASE_MS = 20_000;

/** Permissions that the Lease requires. */
export const CLAIM_PERMISSIONS: readonly Permission[] = [
  {
    verbs: ["create"],
    on: "leases",
    ...NAMESPACE,
    purpose: say`lock the cluster against other runs`,
  },
  {
    verbs: ["get", "patch", "delete"],
    on: "leases",
    ...NAMESPACE,
    name: LEASE,
    purpose: say`lock the cluster against other runs`,
  },
];

const TIMING: Timing = { renewMs: 10_000, goneAfterMs: 60_000 };

/** A claim read from a machine. */
interface FoundClaim {
  readonly text: string;
  readonly holder: Holder;
  readonly isAlive: boolean;
}

/**
 * $1 folder, $2 text, $3 a unique name, $4 a dead runner's mark to replace. link(2) fails if a mark
 * exists. Prints nothing on success.
 */
const TAKE = readScript(import.meta.url, "claim-take.sh");
/** Prints the seconds since it was renewed and the text, one a line. */
const READ = readScript(import.meta.url, "claim-read.sh");
const RENEW = '[ "$(cat "$1/holder" 2>/dev/null)" != "$2" ] || touch "$1/holder"';
const REMOVE = readScript(import.meta.url, "claim-remove.sh");

type Site = Pick<ClusterContext, "machines" | "kube">;

/** Claims the cluster for a run. Throws LOCKED, naming the run that holds it. */
export async function claimCluster(
  site: Site,
  claimant: Claimant,
  signal: AbortSignal,
  timing: Timing = TIMING,
): Promise<Claim> {
  const { kube } = site;
  const machines = markedMachines(site.machines);
  const text = JSON.stringify(ownHolder(claimant));
  const lease = await readLease(kube, signal);
  const { marks, unmarked } = await readMarks(machines, timing, signal);
  for (const { holder, isAlive } of marks.values()) refuseOther(holder, isAlive, claimant);
  const ended = [...marks.values()].map(({ holder }) => holder.run);
  const leased = leaseHolder(lease);
  if (lease !== null && leased !== null && kube !== null && !ended.includes(leased.run)) {
    const isReleased = outlivedMarks(lease, unmarked);
    // A process that runs several playbooks outlives each of its runs.
    const isAlive =
      (!isReleased && isAliveLocally(leased) === true) ||
      (await isLeaseAlive(kube, lease, timing, signal));
    if (isAlive || !isReleased) refuseOther(leased, isAlive, claimant);
  }
  const taken = await takeMarks(machines, { text, dead: marks }, claimant, signal);
  const marked = taken.map(({ name }) => name);
  const written = await writeLease(
    kube,
    lease,
    { text, drill: claimant.drill, marked },
    timing,
    signal,
  );
  const own = "uid" in written && kube !== null ? { kube, uid: written.uid } : null;
  const lacks = "lacks" in written ? written.lacks : null;
  if (taken.length === 0 && lacks !== null && !claimant.takeOver) {
    throw createError(
      "GUARD_REFUSED",
      say`could not lock the cluster for this run: ${lacks}`,
      say`grant Firedrill the "get", "create", "patch" and "delete" permissions on Leases in kube-system, or give it access to the nodes`,
    );
  }
  const ending = new AbortController();
  const renewing = renew({ machines: taken, lease: own, text, timing }, ending.signal);
  const watching = own === null ? null : watchForStop(own.kube, claimant, timing, ending.signal);
  const leaseText = lacks === null ? say`lease ${`kube-system/${LEASE}`}` : say`no lease: ${lacks}`;
  const nodes = marked.join(", ");
  const places =
    taken.length === 0 ? leaseText : joinClauses(say`lock file on ${nodes}`, leaseText);
  return {
    ...recordField(
      "detail",
      say`no other run is using the cluster, so it is now locked for this run (${places})`,
    ),
    [Symbol.asyncDispose]: async () => {
      ending.abort();
      await renewing;
      await watching;
      // Release the lease first, so that the marks still name the holder if we are killed now.
      using forLease = deadline(say`unlocking the cluster`, RELEASE_MS + timing.renewMs);
      if (kube !== null)
        await bestEffort(releaseLease(kube, [claimant.run, ...ended], timing, forLease.signal));
      await removeMarks(taken, text);
    },
  };
}

/** Claims of dead runners. `recover` takes them over, so they need no operation. */
export async function claimResidue(site: Site, signal: AbortSignal): Promise<readonly Residue[]> {
  const { marks } = await readMarks(markedMachines(site.machines), TIMING, signal);
  const left = Map.groupBy(
    [...marks].filter(([, { isAlive }]) => !isAlive),
    ([, { text }]) => text,
  );
  return [...left.values()].flatMap((found) => {
    const nodes = found.map(([{ name }]) => name).join(", ");
    return found.slice(0, 1).map(([, { holder }]) => ({
      kind: "claim",
      ...recordField(
        "what",
        say`${describeHolder(holder)} ended without unlocking the cluster: its lock file is still on ${nodes}`,
      ),
      fix: [],
    }));
  });
}

/** The machines that any runner must reach to drill the cluster. */
function markedMachines(machines: readonly NodeMachine[]): readonly NodeMachine[] {
  const holding = machines.filter(({ controlPlane, isNode }) => controlPlane || !isNode);
  // A runner that uses pods needs the API, so it sees the lease.
  return holding.length === 0
    ? machines.filter(({ access }) => access.onDemand === undefined)
    : holding;
}

/** Reads the marks on reachable machines. An unparsable mark has no holder. */
async function readMarks(
  machines: readonly NodeMachine[],
  timing: Timing,
  signal: AbortSignal,
): Promise<{
  readonly marks: ReadonlyMap<NodeMachine, FoundClaim>;
  readonly unmarked: readonly string[];
}> {
  const replies = await Promise.all(
    machines.map((machine) => orNullOnFailure(onNode(machine, READ, "", signal), signal)),
  );
  const marks = new Map<NodeMachine, FoundClaim>();
  for (const [index, machine] of machines.entries()) {
    const [age = "", ...lines] = replies[index]?.split("\n") ?? [];
    const text = lines.join("\n");
    const holder = parseHolder(text);
    if (holder !== null)
      marks.set(machine, {
        text,
        holder,
        isAlive: isAliveLocally(holder) ?? Number(age) * 1000 < timing.goneAfterMs,
      });
  }
  return {
    marks,
    unmarked: machines.filter((_, index) => replies[index] === "").map(({ name }) => name),
  };
}

async function removeMarks(machines: readonly NodeMachine[], text: string): Promise<void> {
  using budget = deadline(say`unlocking the cluster`, RELEASE_MS);
  await Promise.allSettled(machines.map((machine) => onNode(machine, REMOVE, text, budget.signal)));
}

/**
 * Marks the first machine alone, which settles a race between two runs, then the others in
 * parallel.
 */
async function takeMarks(
  machines: readonly NodeMachine[],
  { text, dead }: { readonly text: string; readonly dead: ReadonlyMap<NodeMachine, FoundClaim> },
  claimant: Claimant,
  signal: AbortSignal,
): Promise<readonly NodeMachine[]> {
  const taken: NodeMachine[] = [];
  const take = async (machine: NodeMachine): Promise<void> => {
    const other = await orNullOnFailure(
      onNode(machine, TAKE, text, signal, dead.get(machine)?.text),
      signal,
    );
    if (other === null) return;
    const holder = parseHolder(other);
    if (holder !== null) refuseOther(holder, true, claimant);
    taken.push(machine);
  };
  try {
    const [first, ...rest] = machines;
    if (first !== undefined) await take(first);
    const done = await Promise.allSettled(rest.map(take));
    for (const each of done) if (each.status === "rejected") throw each.reason;
  } catch (error) {
    await removeMarks(taken, text);
    throw error;
  }
  return machines.filter((machine) => taken.includes(machine));
}

/** Null if the machine is unreachable or unwritable; the others carry the mark too. */
async function orNullOnFailure(work: Promise<string>, signal: AbortSignal): Promise<string | null> {
  try {
    return await work;
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError) return null;
    throw error;
  }
}

function onNode(
  machine: NodeMachine,
  script: string,
  text: string,
  signal: AbortSignal,
  replaces = "",
): Promise<string> {
  return runScript(
    machine,
    script,
    [FOLDER, text, randomHex(4), replaces],
    { timeoutMs: CALL_MS, what: say`locking the cluster` },
    signal,
  );
}

async function renew(
  held: {
    readonly machines: readonly NodeMachine[];
    readonly lease: { readonly kube: KubeClient; readonly uid: string } | null;
    readonly text: string;
    readonly timing: Timing;
  },
  signal: AbortSignal,
): Promise<void> {
  const { machines, lease, text, timing } = held;
  while (!signal.aborted) {
    await bestEffort(sleep(timing.renewMs, signal));
    if (signal.aborted) return;
    // Unresponsive machines are expected in a drill; only a full minute without renewal matters.
    await Promise.allSettled([
      ...machines.map((machine) => onNode(machine, RENEW, text, signal)),
      // With the uid, another run's lease of the same name is not renewed.
      lease?.kube.patch(
        "leases",
        LEASE,
        { metadata: { uid: lease.uid }, spec: { renewTime: microTime() } },
        NAMESPACE,
        signal,
      ),
    ]);
  }
}
