// Refuses a failover playbook whose steps could leave both sites accepting writes. The "data
// ledger" here is the `site-ledger` probe, which writes numbered rows to both.

import type { Playbook, Registry } from "../../../core/playbook.ts";
import type { ProbeSpec } from "../../../core/probe.ts";
import { recordReason } from "../../../core/records/recorded.ts";
import { siteTarget } from "../../../core/sites/sites.ts";
import { SITE_LEDGER } from "../../../core/sites/spec.ts";
import { STEP_KINDS } from "../../../core/step-kinds.ts";
import type { Target } from "../../../core/target/target.ts";
import type { GuardFinding } from "../../../runner/guards/finding.ts";
import { type PlaybookContext, resolveSurroundings } from "../../../runner/surroundings.ts";
import type { Reason } from "../../../text/advised.ts";
import { type Message, say } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { describeFailingArchive, mayDemote } from "./demotion.ts";
import { findSiteLedgerParams, otherSite, readSiteStep } from "./steps.ts";
import { readSites, type SiteAccess, type SiteState } from "./writers.ts";

/** The kubelet forgets a container's restarts once it has run this long. */
const BACK_OFF_RESET_MS = 10 * 60_000;

type Findings = readonly GuardFinding[];

/** The data ledger names no site, and uses both. */
export function listSiteLedgers(
  playbook: Playbook,
  site: string | undefined,
): readonly ProbeSpec[] {
  return playbook.probes
    .filter(({ type }) => type === SITE_LEDGER)
    .map((each) => ({
      ...each,
      params: { ...each.params, ...findSiteLedgerParams(playbook)?.at[site ?? ""], at: {} },
    }));
}

function refusal(why: Reason): GuardFinding {
  return { guard: "sites", ok: false, ...recordReason("detail", why) };
}

/**
 * Checks the method against the sites' state, and only reads. Whether the standby keeps up shows
 * once the data ledger writes.
 */
export async function checkSwitch(
  context: PlaybookContext,
  signal: AbortSignal,
): Promise<Findings> {
  const { playbook, registry, target, shell } = context;
  if (target.sites === undefined) return [];
  const params = findSiteLedgerParams(playbook);
  const access: SiteAccess = {
    target,
    params,
    surroundings: resolveSurroundings(context, "plan").own,
    env: shell?.env ?? {},
    adapters: context.adapters,
  };
  const found = await readSites(access, new Map(), signal);
  const writers = found.filter(({ state }) => state === "writable").map(({ site }) => site);
  const first = playbook.method
    .map((step) => readSiteStep(step, registry))
    .find((step) => step !== null);
  // A site that the first step rebuilds may be down.
  const silent = found.filter(
    ({ site, state }) =>
      state === "unknown" && !(first?.site === site && first.becomes === "standby"),
  );
  const hasFence = playbook.method.some(
    (step) => readSiteStep(step, registry)?.fence !== undefined,
  );
  const problems = [
    ...(hasFence ? await findUnlogged(access, writers[0], playbook, signal) : []),
    ...(params === undefined
      ? []
      : silent.map(
          ({ site, why = "" }) => say`the database at "${site}" can't be reached: ${why}`,
        )),
    ...(writers.length > 1 ? [say`both sites accept writes`] : []),
    ...(params !== undefined && writers.length + silent.length === 0
      ? [say`no site accepts writes`]
      : []),
    ...findFailingArchives(playbook, registry, found),
    ...findUnsafeSteps(playbook, registry, writers.length === 1 ? writers[0] : undefined),
  ];
  if (problems.length > 0) return problems.map(refusal);
  const notes = [
    ...writers.map(
      (site) =>
        say`only site "${site}" accepts writes, and the playbook never promotes a site without first fencing the one it replaces`,
    ),
    ...(hasFence ? found.flatMap((each) => listWarnings(each, target)) : []),
  ];
  return notes.map((note) => ({ guard: "sites", ok: true, ...recordReason("detail", note) }));
}

async function findUnlogged(
  { target, params, env, surroundings, adapters }: SiteAccess,
  writer: string | undefined,
  { guards }: Playbook,
  signal: AbortSignal,
): Promise<readonly Message[]> {
  if (params === undefined || writer === undefined) return [];
  const { readUnlogged } = await import("../probes/databases.ts");
  const { relations, unread } = await readUnlogged(
    { params, env, folder: surroundings.folder, open: adapters?.openSitePool },
    writer,
    siteTarget(target, writer),
    signal,
  );
  const list = (isSequence: boolean): string =>
    relations
      .filter((each) => each.isSequence === isSequence && !params.accept?.includes(each.name))
      .map(({ name }) => name)
      .join(", ");
  const [tables, sequences] = [list(false), list(true)];
  return [
    ...(guards.allowDataLoss ? [] : unread).map(
      ({ database, why }) =>
        say`switching sites empties unlogged tables, and the database "${database}" can't be checked for them: ${why}; let the probe's user connect to it, or set spec.guards.allowDataLoss: true`,
    ),
    ...(tables === ""
      ? []
      : [
          say`switching sites empties the unlogged tables ${tables}; to allow that, list them under "accept" in the site-ledger probe`,
        ]),
    ...(sequences === ""
      ? []
      : [
          say`switching sites resets the unlogged sequences ${sequences}; to allow that, list them under "accept" in the site-ledger probe`,
        ]),
  ];
}

function listWarnings(
  { site, state, slot, upMs = BACK_OFF_RESET_MS }: SiteState,
  target: Target,
): readonly Message[] {
  if (state === "readOnly" && slot !== undefined)
    return [
      say`"${site}" reads the replication slot "${slot}", and slots don't replicate; make sure that your runbook creates one at the new writer`,
    ];
  if (state === "writable" && upMs < BACK_OFF_RESET_MS && siteTarget(target, site).kube !== null)
    return [
      say`the database at "${site}" started ${formatDuration(upMs)} ago; if a step restarts its container, Kubernetes may delay that by up to 5 min, unless it has run for 10 min`,
    ];
  return [];
}

function findFailingArchives(
  { method }: Playbook,
  registry: Registry,
  found: readonly SiteState[],
): readonly Message[] {
  const steps = method.flatMap((step) => readSiteStep(step, registry) ?? []);
  const demoted = new Set(
    steps.filter(({ fence }) => fence !== undefined && mayDemote(fence)).map(({ site }) => site),
  );
  return found.flatMap(({ site, unarchivedWal }) =>
    unarchivedWal !== undefined && demoted.has(site)
      ? [describeFailingArchive(site, unarchivedWal)]
      : [],
  );
}

/**
 * Says which steps could leave two writers. Without `firstWriter`, either site may be the one that
 * writes.
 */
export function findUnsafeSteps(
  playbook: Playbook,
  registry: Registry,
  firstWriter: string | undefined,
): readonly Reason[] {
  const problems: Reason[] = [];
  const cuts = new Map<string, { readonly site: string; readonly isStateless: boolean }>();
  const fenced = new Set<string>();
  let writer = firstWriter;
  for (const step of playbook.method) {
    if (step.kind === "undo") cuts.delete(step.of);
    const { site, cuts: cut, fence, becomes, mayPromote } = readSiteStep(step, registry) ?? {};
    if (site === undefined) continue;
    if (cut !== undefined)
      cuts.set(step.name, { site, isStateless: cut.isStateless && firstWriter === undefined });
    if (fence !== undefined) fenced.add(site);
    if (mayPromote !== true) continue;
    const lost = [...cuts.values()];
    const atRisk =
      becomes === "writer"
        ? [otherSite(playbook, site)]
        : lost.flatMap((each) =>
            each.isStateless || (writer ?? each.site) !== each.site ? [] : each.site,
          );
    const open = atRisk.find((each) => !fenced.has(each));
    if (becomes !== undefined && writer === site)
      problems.push(
        say`step "${step.name}" can't work, because site "${site}" will be the writer at that point`,
      );
    else if (open !== undefined)
      problems.push({
        what: say`"${step.name}" may promote a site while "${open}" can still write`,
        advice: say`put a site-fence step before it`,
      });
    if (lost.some((each) => each.site === site))
      problems.push(
        say`step "${step.name}" runs at site "${site}", which an earlier step cuts off`,
      );
    if (becomes !== undefined) fenced.delete(site);
    if (becomes === "writer") writer = site;
    if (STEP_KINDS[step.kind].ends === "all") cuts.clear();
  }
  return problems;
}
