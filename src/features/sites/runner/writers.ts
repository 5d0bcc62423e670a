// Reads which of two sites accepts writes, for the guards, the undo and `recover`. Nothing here
// picks a writer, promotes a site or lifts a fence (the change that stops a site's writes).

import { commandExit } from "../../../core/operations/commands.ts";
import type { RunEvent, StepIntent } from "../../../core/records/event.ts";
import { recordField } from "../../../core/records/recorded.ts";
import type { Fence } from "../../../core/records/site-effect.ts";
import type { Surroundings } from "../../../core/target/surroundings.ts";
import type { Target } from "../../../core/target/target.ts";
import { type Journal, readJournal } from "../../../journal/journal.ts";
import { appendIfPossible } from "../../../runner/acts.ts";
import type { Adapters } from "../../../runner/adapters.ts";
import type { SafetyReading } from "../../../runner/undo/aftermath.ts";
import { joinWith } from "../../../text/layout.ts";
import { type Message, say, type Text } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { sleep } from "../../../util/clock.ts";
import { poll } from "../../../util/poll.ts";
import { shellWords } from "../../../util/shell-words.ts";
import type { DatabaseFacts, OpenSitePool } from "../probes/databases.ts";
import type { SiteLedgerParams } from "../probes/kinds/site-ledger.ts";
import { describeIdleSlots, isSeenFollowing } from "./aftermath.ts";
import { type Customers, findUnserved, wereCustomersElsewhere } from "./customers.ts";
import {
  describeFailingArchive,
  describeStuckDemotion,
  isDemotion,
  mayDemote,
} from "./demotion.ts";
import { isSwitchUnfinished, lastFencedSite, listFences, sinceLastFence } from "./progress.ts";

const CHECK_MS = 30_000;
/** A fence or a promotion may have restarted a database. */
const READS = { count: 10, everyMs: 2000 };
/** An operator carries out a fence some time after its command has returned. */
const LATE_FENCE_MS = 15_000;
const NEVER = new AbortController().signal;

/** Kept with an open run, so that `recover` needs no playbook. */
export interface SiteSettings {
  readonly params: SiteLedgerParams | undefined;
  readonly surroundings: Surroundings;
  /** Absent on another machine. */
  readonly customers?: Customers | undefined;
}

declare module "../../../runner/state.ts" {
  interface KeptSites extends SiteSettings {}
}

declare module "../../../runner/adapters.ts" {
  interface Adapters {
    readonly openSitePool?: OpenSitePool;
  }
}

export interface SiteAccess extends SiteSettings {
  readonly adapters?: Adapters | undefined;
  readonly target: Target;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** fenced: its database was not reached, but its fence's check passes. */
export interface SiteState extends DatabaseFacts {
  readonly site: string;
  readonly state: "writable" | "readOnly" | "fenced" | "unknown";
  readonly why?: Text;
}

export async function isFenceInPlace(
  target: Target,
  { check }: Fence,
  surroundings: Surroundings,
  signal: AbortSignal,
): Promise<boolean> {
  return (
    (await orUnknown(
      commandExit(target, { argv: [...check], timeoutMs: CHECK_MS, surroundings }, signal),
    )) === 0
  );
}

export async function readSites(
  access: SiteAccess,
  fences: ReadonlyMap<string, Fence>,
  signal: AbortSignal,
  only?: string,
): Promise<readonly SiteState[]> {
  const { params, surroundings, env } = access;
  const { readDatabase } = await import("../probes/databases.ts");
  const wanted = [...(access.target.sites?.targets ?? [])].filter(
    ([site]) => site === (only ?? site),
  );
  return await Promise.all(
    wanted.map(async ([site, target]): Promise<SiteState> => {
      const read =
        params &&
        (await readDatabase(
          { params, env, folder: surroundings.folder, open: access.adapters?.openSitePool },
          site,
          target,
          signal,
        ));
      const fence = fences.get(site);
      const isFenced =
        (read?.state ?? "unknown") === "unknown" &&
        fence !== undefined &&
        (await isFenceInPlace(target, fence, surroundings, signal));
      return isFenced ? { site, state: "fenced" } : { site, state: "unknown", ...read };
    }),
  );
}

/**
 * Says why the fence may not begin, or returns null. The archive can have failed since the plan.
 */
export async function whyNotFence(
  access: SiteAccess,
  site: string,
  fence: Fence,
  signal: AbortSignal,
): Promise<Message | null> {
  if (access.params === undefined || !mayDemote(fence)) return null;
  const own = (await readSites(access, new Map(), signal, site))[0];
  if (own?.unarchivedWal !== undefined) return describeFailingArchive(site, own.unarchivedWal);
  // Any other fence has to work on a database that is down.
  return own?.state === "unknown" && isDemotion(fence)
    ? say`the database at "${site}" can't be reached: ${own.why ?? ""}`
    : null;
}

async function readPatiently(
  access: SiteAccess,
  fences: ReadonlyMap<string, Fence>,
): Promise<readonly SiteState[]> {
  let reads = 0;
  return poll(
    async () => {
      reads += 1;
      const found = await readSites(access, fences, NEVER);
      if (
        reads === READS.count ||
        access.params === undefined ||
        found.every(({ state }) => state !== "unknown")
      )
        return found;
      return undefined;
    },
    { everyMs: READS.everyMs, signal: NEVER },
  );
}

/**
 * Says why a cut may not be undone, or returns null. It stays unless one of the sites is shown not
 * to write.
 */
export async function whyKeepCut(
  access: SiteAccess,
  journal: Journal,
  { site = "", siteEffect }: StepIntent,
): Promise<Message | null> {
  if (siteEffect?.cuts === undefined) return null;
  const { events } = readJournal(journal.file);
  const fences = listFences(events);
  const found = await readPatiently(access, fences);
  if (found.some(({ state }) => state === "readOnly" || state === "fenced")) return null;
  const mayBePromoted = sinceLastFence(events).some(({ type }) => type === "step.started");
  if (!mayBePromoted && found.some(({ state }) => state !== "writable")) return null;
  return say`"${site}" stays cut off, because reconnecting it could leave two writers`;
}

export interface Writers extends SafetyReading {
  readonly writer: string | null;
}

/** Journals who writes now, and what remains to do. Null if the run has changed neither. */
export async function checkWriters(access: SiteAccess, journal: Journal): Promise<Writers | null> {
  const { events } = readJournal(journal.file);
  if (!hasBegun(access, events)) return null;
  let states = await readPatiently(access, listFences(events));
  const isOldWriting = states.some(
    ({ site, state }) => site === lastFencedSite(events) && state === "writable",
  );
  if (isOldWriting && !sinceLastFence(events).some(({ type }) => type === "effect.checked")) {
    await sleep(LATE_FENCE_MS, NEVER);
    states = await readPatiently(access, listFences(events));
  }
  const found = await judgeSwitch(access, events, states, NEVER, findWatchedStandby(events));
  const { writer, isSafe, text } = found;
  appendIfPossible(journal, {
    type: "site.checked",
    data: { writer, isSafe, ...recordField("text", text) },
  });
  return found;
}

/**
 * The same for `status`, which journals nothing, and sends no request that is meant to change
 * anything.
 */
export async function peekWriters(
  access: SiteAccess,
  events: readonly RunEvent[],
  signal: AbortSignal,
): Promise<Writers | null> {
  if (!hasBegun(access, events)) return null;
  const customers = access.customers && {
    ...access.customers,
    probes: access.customers.probes.filter(
      ({ params: { method = "GET" } }) => method === "GET" || method === "HEAD",
    ),
  };
  const states = await readSites(access, listFences(events), signal);
  const found = await judgeSwitch({ ...access, customers }, events, states, signal);
  const reached = states
    .filter(({ state }) => state === "writable" || state === "readOnly")
    .map(({ site }) => site);
  const slots = await describeIdleSlots(access, reached, found.writer, signal);
  return slots.length === 0 ? found : { ...found, text: joinWith([found.text, ...slots], " ") };
}

function hasBegun({ params }: SiteAccess, events: readonly RunEvent[]): boolean {
  return (
    listFences(events).size > 0 ||
    (params !== undefined && events.some(({ type }) => type === "step.started"))
  );
}

/** The standby that the data ledger saw a moment ago. By the time of `recover`, that is stale. */
function findWatchedStandby(events: readonly RunEvent[]): string | undefined {
  if (events.some(({ type }) => type === "recover.started")) return undefined;
  const roles = new Map(
    events.flatMap(({ type, data }) =>
      type === "site.seen" ? [[data.site, data.role] as const] : [],
    ),
  );
  return [...roles].find(([, role]) => role === "standby")?.[0];
}

async function findStandby(
  access: SiteAccess,
  found: readonly SiteState[],
  signal: AbortSignal,
): Promise<string | undefined> {
  const writer = found.find(({ state }) => state === "writable")?.site;
  const other = found.find(({ state }) => state === "readOnly")?.site;
  if (writer === undefined || other === undefined) return undefined;
  return (await isSeenFollowing(access, writer, other, signal)) ? other : undefined;
}

/** One writer is not enough while the customers still go to the other site. */
async function judgeSwitch(
  access: SiteAccess,
  events: readonly RunEvent[],
  found: readonly SiteState[],
  signal: AbortSignal,
  watchedStandby?: string,
): Promise<Writers> {
  const standby = watchedStandby ?? (await findStandby(access, found, signal));
  const writers = judgeWriters(found, listFences(events), standby, access.params !== undefined);
  if (!writers.isSafe || !isSwitchUnfinished(events)) return writers;

  const { writer } = writers;
  const fenced = lastFencedSite(events) ?? "";
  const run = events[0]?.type === "run.started" ? events[0].data.run : "";
  const unsure = (text: Message): Writers => ({ writer, isSafe: false, isUnsure: true, text });
  if (writer === null)
    return unsure(
      say`"${fenced}" is fenced, the switch did not finish, and Firedrill can't tell whether any site accepts writes. Make sure that one site accepts writes and serves customers, then run "firedrill recover --forget ${run}".`,
    );
  if (access.customers === undefined) {
    if (!wereCustomersElsewhere(events, writer)) return writers;
    return unsure(
      say`"${writer}" is the writer, but customer traffic was last seen going elsewhere, and Firedrill can't recheck it. Route traffic to "${writer}", then run "firedrill recover --forget ${run}".`,
    );
  }
  const unserved = await findUnserved(
    access,
    access.customers,
    writer === fenced ? undefined : fenced,
    signal,
  );
  if (unserved === null) return writers;
  const { probe, why, wasTried } = unserved;
  if (!wasTried)
    return unsure(
      say`"${writer}" is the writer, but probe "${probe}" could not run: ${why}. Fix that, then run "firedrill recover".`,
    );
  const text = say`"${writer}" is the writer, but probe "${probe}" fails: ${why}. Route customer traffic to "${writer}", then run "firedrill recover".`;
  return { writer, isSafe: false, text };
}

export function judgeWriters(
  found: readonly SiteState[],
  fences: ReadonlyMap<string, Fence>,
  standby: string | undefined,
  hasDataLedger: boolean,
): Writers {
  const unsafe = (text: Message): Writers => ({ writer: null, isSafe: false, text });
  const unsure = (text: Message): Writers => ({ ...unsafe(text), isUnsure: true });
  const [old = "", fence] = [...fences].at(-1) ?? [];
  const lift = shellWords(fence?.lift ?? []);
  const other = (site: string): string => found.find((each) => each.site !== site)?.site ?? "";
  if (!hasDataLedger)
    return found.some(({ state }) => state === "fenced")
      ? {
          writer: null,
          isSafe: true,
          text: say`"${old}" stays fenced. Without a site-ledger probe, Firedrill can't tell whether "${other(old)}" accepts writes.`,
        }
      : unsure(
          say`"${old}" is not fenced, so both sites may be accepting writes. Make sure that only one site does, then run "firedrill recover".`,
        );
  const silent = found.find(({ state }) => state === "unknown");
  const isOldDown = found.every(({ site, state }) =>
    site === old ? state === "unknown" || state === "fenced" : state === "readOnly",
  );
  if (isOldDown && fence !== undefined && isDemotion(fence))
    return unsafe(describeStuckDemotion(old, other(old), lift));
  if (silent !== undefined)
    return unsure(
      say`Firedrill can't tell whether "${silent.site}" accepts writes: ${silent.why ?? ""}. Restore access to that site or fence it, then run "firedrill recover".`,
    );
  const [writer, second] = found
    .filter(({ state }) => state === "writable")
    .map(({ site }) => site);
  if (second !== undefined)
    return unsafe(
      say`Both sites accept writes. Choose one site and fence it to block writes, save its new rows, then run "firedrill recover".`,
    );
  if (writer === undefined)
    return unsafe(
      fence === undefined
        ? say`No site accepts writes. Promote one, then run "firedrill recover".`
        : say`No site accepts writes. Either finish promoting "${other(old)}", or make sure that no promotion is under way and lift the fence at "${old}" (${lift}). Then run "firedrill recover".`,
    );
  return {
    writer,
    isSafe: true,
    text:
      standby === other(writer)
        ? say`"${writer}" is the writer, and "${other(writer)}" was its standby when last checked.`
        : say`"${writer}" is the writer, but Firedrill did not see the other site replicating from it. If "${other(writer)}" doesn't catch up, save its unreplicated rows and make it a standby again.`,
  };
}
