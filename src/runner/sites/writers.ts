// Reads who writes, for the guards, the undo and `recover`. Nothing here picks a writer, lifts a fence or promotes a site.

import { commandExit } from "../../core/operations/commands.ts";
import type { RunEvent, StepIntent } from "../../core/records/event.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { Fence } from "../../core/sites/records.ts";
import type { Surroundings } from "../../core/target/surroundings.ts";
import type { Target } from "../../core/target/target.ts";
import { type Journal, readJournal } from "../../journal/journal.ts";
import type { SiteLedgerParams } from "../../probes/kinds/site-ledger.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { sleep } from "../../util/clock.ts";
import { shellWords } from "../../util/shell-words.ts";
import { appendIfPossible } from "../acts.ts";
import type { Adapters } from "../adapters.ts";

const CHECK_MS = 30_000;
/** A fence or a promotion may have restarted a database. */
const READS = { count: 10, everyMs: 2000 };
const NEVER = new AbortController().signal;

/** Kept with an open run, so that `recover` needs no playbook. */
export interface SiteSettings {
  readonly params: SiteLedgerParams | undefined;
  readonly surroundings: Surroundings;
}

export interface SiteAccess extends SiteSettings {
  readonly adapters?: Adapters | undefined;
  readonly target: Target;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** fenced: its database was not reached, but its fence's check passes. */
export interface SiteState {
  readonly site: string;
  readonly state: "writable" | "readOnly" | "fenced" | "unknown";
  readonly why?: Text;
  readonly unlogged?: readonly string[];
}

export async function isFenceInPlace(target: Target, { check }: Fence, surroundings: Surroundings, signal: AbortSignal): Promise<boolean> {
  return (await commandExit(target, { argv: [...check], timeoutMs: CHECK_MS, surroundings }, signal).catch(() => null)) === 0;
}

export async function readSites(
  access: SiteAccess,
  fences: ReadonlyMap<string, Fence>,
  signal: AbortSignal,
): Promise<readonly SiteState[]> {
  const { params, surroundings, env } = access;
  const { readDatabase } = await import("../../probes/sites/databases.ts");
  return await Promise.all(
    [...(access.target.sites?.targets ?? [])].map(async ([site, target]): Promise<SiteState> => {
      const read =
        params &&
        (await readDatabase({ params, env, folder: surroundings.folder, open: access.adapters?.openSitePool }, site, target, signal));
      const fence = fences.get(site);
      const isFenced =
        (read?.state ?? "unknown") === "unknown" && fence !== undefined && (await isFenceInPlace(target, fence, surroundings, signal));
      return isFenced ? { site, state: "fenced" } : { site, state: "unknown", ...read };
    }),
  );
}

/** The last fence of each site, the newest last. */
function listFences(events: readonly RunEvent[]): ReadonlyMap<string, Fence> {
  const fences = new Map<string, Fence>();
  for (const { type, data } of events) {
    if (type !== "step.intent" || data.site === undefined || data.siteEffect?.fence === undefined) continue;
    fences.delete(data.site);
    fences.set(data.site, data.siteEffect.fence);
  }
  return fences;
}

async function readPatiently(access: SiteAccess, fences: ReadonlyMap<string, Fence>): Promise<readonly SiteState[]> {
  for (let reads = 1; ; reads++) {
    const found = await readSites(access, fences, NEVER);
    if (reads === READS.count || access.params === undefined || found.every(({ state }) => state !== "unknown")) return found;
    await sleep(READS.everyMs, NEVER);
  }
}

/** Null if the step may be undone. A cut stays unless one of the sites is shown not to write. */
export async function whyKeepCut(access: SiteAccess, journal: Journal, { site = "", siteEffect }: StepIntent): Promise<Message | null> {
  if (siteEffect?.cuts === undefined) return null;
  const { events } = readJournal(journal.file);
  const fences = listFences(events);
  const found = await readPatiently(access, fences);
  if (found.some(({ state }) => state === "readOnly" || state === "fenced")) return null;
  const fencedAt = events.findLastIndex(({ type, data }) => type === "step.intent" && data.siteEffect?.fence !== undefined);
  const mayBePromoted = fencedAt !== -1 && events.slice(fencedAt).some(({ type }) => type === "step.started");
  if (!mayBePromoted && found.some(({ state }) => state !== "writable")) return null;
  return say`"${site}" stays cut off, because reconnecting it could make two writers`;
}

export interface Writers {
  readonly writer: string | null;
  readonly isSafe: boolean;
  readonly text: Message;
}

/** Journals who writes now, and what remains to do. Null if the run has changed neither. */
export async function checkWriters(access: SiteAccess, journal: Journal): Promise<Writers | null> {
  const { events } = readJournal(journal.file);
  const fences = listFences(events);
  if (fences.size === 0 && (access.params === undefined || !events.some(({ type }) => type === "step.started"))) return null;
  const roles = new Map(events.flatMap(({ type, data }) => (type === "site.seen" ? [[data.site, data.role] as const] : [])));
  const standby = [...roles].find(([, role]) => role === "standby")?.[0];
  const found = judgeWriters(await readPatiently(access, fences), fences, standby, access.params !== undefined);
  appendIfPossible(journal, { type: "site.checked", data: { ...found, ...recordField("text", found.text) } });
  return found;
}

export function judgeWriters(
  found: readonly SiteState[],
  fences: ReadonlyMap<string, Fence>,
  standby: string | undefined,
  hasLedger: boolean,
): Writers {
  const unsafe = (text: Message): Writers => ({ writer: null, isSafe: false, text });
  const [old = "", fence] = [...fences].at(-1) ?? [];
  const lift = shellWords(fence?.lift ?? []);
  const other = (site: string): string => found.find((each) => each.site !== site)?.site ?? "";
  if (!hasLedger)
    return found.some(({ state }) => state === "fenced")
      ? {
          writer: null,
          isSafe: true,
          text: say`"${old}" stays fenced. Without a site-ledger, Firedrill can't tell whether "${other(old)}" writes.`,
        }
      : unsafe(say`The fence of "${old}" is not in place, and both sites may write. Check that, then run "firedrill recover".`);
  const silent = found.find(({ state }) => state === "unknown");
  if (silent !== undefined)
    return unsafe(
      say`Firedrill can't tell whether "${silent.site}" writes: ${silent.why ?? ""}. Reach or fence it, then run "firedrill recover".`,
    );
  const [writer, second] = found.filter(({ state }) => state === "writable").map(({ site }) => site);
  if (second !== undefined)
    return unsafe(say`Both sites accept writes. Fence the one that you give up, save its new rows, then run "firedrill recover".`);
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
        ? say`"${writer}" is the writer, and "${other(writer)}" was last seen following it.`
        : say`"${writer}" is the writer, and no standby was seen. Send customers there, save any stranded rows from "${other(writer)}", and make that site follow again.`,
  };
}
