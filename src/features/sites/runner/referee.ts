// Follows a switch while it runs, and lets a step begin only when it is safe.
import type { Playbook, Registry } from "../../../core/playbook.ts";
import type { StepIntent } from "../../../core/records/event.ts";
import { recordField } from "../../../core/records/recorded.ts";
import type { Fence } from "../../../core/records/site-effect.ts";
import type { SiteObserver } from "../../../core/sites/context.ts";
import { siteTarget } from "../../../core/sites/sites.ts";
import { SITE_LEDGER } from "../../../core/sites/spec.ts";
import type { Journal } from "../../../journal/journal.ts";
import type { ProbeEvents, ProbeRun } from "../../../probes/client.ts";
import { RunAborted } from "../../../runner/abort.ts";
import { appendIfPossible } from "../../../runner/acts.ts";
import type { Live } from "../../../runner/live.ts";
import { neededProbes } from "../../../runner/settle.ts";
import type { StepObserver } from "../../../runner/steps/context.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { holdsWithin } from "../../../util/holds-within.ts";
import type { SiteEvent, SiteRole } from "../core/records.ts";
import { openBook } from "../probes/book.ts";
import { startSiteLedger } from "../probes/ledger.ts";
import { logAnswers } from "./answers.ts";
import { otherSite, readSiteStep, type SiteStep } from "./steps.ts";
import { isFenceInPlace, type SiteAccess, whyNotFence } from "./writers.ts";

/** Silence that shows a cut or a fence to work. At least three samples long. */
const QUIET_MS = 2000;
const CATCH_UP_MS = 15_000;

export interface Referee extends StepObserver, SiteObserver {
  readonly startDataLedger:
    | ((events: ProbeEvents, signal: AbortSignal) => Promise<ProbeRun>)
    | null;
  readonly onAnswer: (probe: string, answer: string, atMs: number) => void;
  readonly onLive: (live: Live) => void;
  readonly lostSites: () => readonly string[];
  readonly flush: () => void;
}

export interface RefereeOptions extends SiteAccess {
  readonly playbook: Playbook;
  readonly registry: Registry;
  readonly journal: Journal;
  readonly open: readonly StepIntent[];
  readonly stop: (why: RunAborted) => void;
}

export function createReferee(options: RefereeOptions): Referee {
  const { playbook, registry, target, journal, params, surroundings, open } = options;
  const probe = playbook.probes.find(({ type }) => type === SITE_LEDGER);
  const quietMs = Math.max(
    QUIET_MS,
    ...playbook.probes
      .filter(({ type }) => type === "http" || type === SITE_LEDGER)
      .map(({ everyMs }) => 3 * everyMs),
  );
  const book = openBook();
  const answers = logAnswers(playbook.sites ?? [], playbook.probes, (data) =>
    appendIfPossible(journal, { type: "site.answered", data }),
  );
  const roles = new Map<string, SiteRole>();
  const stoppedWritingMs = new Map<string, number>();
  const injectedMs = new Map<StepIntent, number>();
  const leakingSteps = new Set<string>();
  /** The fence that the next promotion relies on. */
  let fenced: { readonly site: string; readonly fence: Fence } | null = null;
  let live: Live | undefined;
  let mayGoOn = true;
  /** A standby has to show a row that is newer than this, the start of the current step. */
  let askedMs = 0;

  const cutsOf = (site: string) =>
    open.flatMap((intent) =>
      intent.site === site && injectedMs.has(intent) && intent.siteEffect?.cuts
        ? [{ ...intent.siteEffect.cuts, step: intent.step, atMs: injectedMs.get(intent) ?? 0 }]
        : [],
    );
  const lostSites = (): readonly string[] =>
    (playbook.sites ?? []).flatMap(({ name }) => (cutsOf(name).length > 0 ? name : []));
  const hasCustomers = (site: string): boolean => !cutsOf(site).some(({ customers }) => customers);
  const mayWrite = (site: string): boolean =>
    roles.get(site) === "writer" || roles.get(site) === "blocked";
  const findCrossing = (cut: { replication: boolean; atMs: number }): Text | null =>
    cut.replication && book.lastCrossedMs() > cut.atMs
      ? say`rows still replicate between the sites; add the replication route or the WAL archive to "addresses"`
      : null;
  const noteLeak = (step: string, why: Text | null): void => {
    if (why === null || leakingSteps.has(step)) return;
    leakingSteps.add(step);
    appendIfPossible(journal, {
      type: "fault.ended",
      data: { step, atMs: journal.nowMs(), ...recordField("because", why) },
    });
  };
  const onEvent = (event: SiteEvent): void => {
    appendIfPossible(journal, event);
    if (event.type !== "site.seen") return;
    const { site, role } = event.data;
    if (mayWrite(site)) stoppedWritingMs.set(site, journal.nowMs());
    roles.set(site, role);
    if (role !== "writer") return;
    // A promotion first replays the archive, which may hold rows that a disaster would have lost.
    for (const cut of cutsOf(otherSite(playbook, site))) noteLeak(cut.step, findCrossing(cut));
    if (fenced === null) return;
    if (fenced.site === site)
      options.stop(
        new RunAborted(
          "guard",
          say`site "${site}" was unfenced before the promotion and may accept writes again. Don't promote now; pause whatever lifted the fence, such as a GitOps controller`,
        ),
      );
    else fenced = null;
  };
  const findOpening = (
    site: string,
    { customers, replication, atMs }: ReturnType<typeof cutsOf>[number],
  ): Text | null => {
    // An answer may have been on its way when the rules were added.
    const answered = answers
      .lastRequests()
      .find(
        (each) =>
          customers && each.site !== otherSite(playbook, site) && each.toMs > atMs + quietMs / 2,
      );
    if (answered !== undefined)
      return answered.site === null
        ? say`probe "${answered.probe}" got a response from "${answered.answer}", which is not in any site's "addresses"`
        : say`site "${site}" still responds to probe "${answered.probe}"; add the probe's route to "ports" or "addresses"`;
    return findCrossing({ replication, atMs });
  };
  const findWrites = (site: string): Text | null =>
    mayWrite(site) || journal.nowMs() - (stoppedWritingMs.get(site) ?? -quietMs) < quietMs
      ? say`"${site}" is still writable`
      : null;
  const findMissing: SiteObserver["findMissing"] = (site, goal) => {
    const other = otherSite(playbook, site);
    if (mayWrite(site) && mayWrite(other)) return say`both sites accept writes`;
    if (goal === "standby")
      return roles.get(site) === "standby" &&
        roles.get(other) === "writer" &&
        (book.newestAt(site)?.sentMs ?? 0) > askedMs
        ? null
        : say`"${site}" is not replicating from "${other}", or lags by more than ${formatDuration(params?.maxLag ?? 0)}`;
    if (roles.get(site) !== "writer") return say`"${site}" is not accepting writes`;
    const needed = neededProbes(playbook);
    const down = [...needed].find((id) => live?.goodSinceMs(id, journal.nowMs()) === null);
    if (down !== undefined) return say`probe "${down}" is down`;
    const stuck = answers
      .lastRequests()
      .find((each) => needed.has(each.probe) && each.site !== site);
    return stuck === undefined
      ? null
      : say`probe "${stuck.probe}" still gets responses from "${stuck.site ?? stuck.answer}"`;
  };
  const findObstacle = async (
    { site, cuts, fence, becomes, mayPromote }: SiteStep,
    signal: AbortSignal,
  ): Promise<Text | null> => {
    const other = otherSite(playbook, site);
    if (
      params !== undefined &&
      (cuts ?? fence) !== undefined &&
      lostSites().length === 0 &&
      roles.get(other) !== "writer"
    ) {
      await holdsWithin(
        CATCH_UP_MS + params.maxLag,
        () => findMissing(other, "standby") === null,
        signal,
      );
      return findMissing(other, "standby");
    }
    if (becomes === "standby" && mayWrite(site)) return say`"${site}" is still writable`;
    if (!mayPromote || fenced === null) return null;
    const old = fenced.site;
    return (await isFenceInPlace(siteTarget(target, old), fenced.fence, surroundings, signal))
      ? findWrites(old)
      : say`site "${old}" is not fenced off`;
  };

  return {
    findWrites,
    findMissing,
    lostSites,
    findLeak: (site) => {
      const cut = cutsOf(site).at(-1);
      return cut === undefined || journal.nowMs() - cut.atMs < quietMs
        ? say`site "${site}" was not watched for long enough to confirm that it is cut off`
        : findOpening(site, cut);
    },
    startDataLedger:
      probe === undefined || params === undefined
        ? null
        : (events, signal) => {
            const databases = {
              params,
              env: options.env,
              folder: surroundings.folder,
              open: options.adapters?.openSitePool,
            };
            return startSiteLedger(
              {
                probe,
                databases,
                targets: target.sites?.targets ?? new Map(),
                book,
                nowMs: journal.nowMs,
                hasCustomers,
                onEvent,
              },
              events,
              signal,
            );
          },
    onAnswer: answers.add,
    flush: answers.flush,
    beforeFault: answers.flush,
    onLive: (started) => {
      live = started;
    },
    admit: async (step, signal) => {
      askedMs = journal.nowMs();
      const own = readSiteStep(step, registry);
      const obstacle =
        own &&
        ((await findObstacle(own, signal)) ??
          (own.fence ? await whyNotFence(options, own.site, own.fence, signal) : null));
      if (obstacle !== null)
        throw new RunAborted("guard", say`"${step.name}" was not started: ${obstacle}`);
      // Rows that come by an archive take longer to show than the cut's proof waits.
      for (const site of lostSites())
        for (const cut of cutsOf(site)) noteLeak(cut.step, findOpening(site, cut));
      const here = siteTarget(target, own?.site);
      const access =
        own?.mayPromote === true ? target.sites?.forSwitch(here, own.site, lostSites()) : undefined;
      return {
        target: access?.target ?? here,
        [Symbol.dispose]: () => {
          for (const site of access?.listUsed() ?? [])
            onEvent({ type: "site.needed", data: { site, by: step.name } });
          if (params === undefined && step.kind === "runbook") fenced = null;
        },
      };
    },
    onInjected: (intent) => void injectedMs.set(intent, journal.nowMs()),
    onProof: ({ site, siteEffect }, { proved }) => {
      if (siteEffect !== undefined && !proved) mayGoOn = false;
      if (site !== undefined && siteEffect?.fence !== undefined && proved)
        fenced = { site, fence: siteEffect.fence };
    },
    // A cut or a fence has begun a switch that no promotion has ended yet.
    continuesOutage: () => fenced !== null || !lostSites().every(hasCustomers),
    mayGoOn: () => mayGoOn,
  };
}
