// Turns what a run saw of two sites into switches, and into the times with two writers or no
// standby.

import type { EventBody } from "../../../core/records/event.ts";
import { SITE_LEDGER } from "../../../core/sites/spec.ts";
import { tallyRequests } from "../../../measure/availability.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import type { Evidence } from "../../../measure/recovery.ts";
import { mergeSpans, overlapMs } from "../../../measure/spans.ts";
import { roundMs } from "../../../measure/timeline.ts";
import type {
  Answers,
  RoleSpan,
  SiteEvent,
  SiteRole,
  SitesResult,
  Switch,
  Traffic,
} from "../core/records.ts";
import { measureFenceMs } from "./fence-time.ts";

type SiteData = { readonly [E in SiteEvent as E["type"]]: E["data"] };

export function siteData<T extends keyof SiteData>(
  events: readonly EventBody[],
  type: T,
): readonly SiteData[T][] {
  return events.filter((event) => event.type === type).map(({ data }) => data as SiteData[T]);
}

/** The spans behind both the report's and the live page's timeline. */
export function traceSites(
  { run, entries, steps }: Collected,
  endMs: number,
): Pick<SitesResult, "names" | "roles" | "answers" | "cuts"> {
  const roles = [
    ...Map.groupBy(siteData(entries, "site.seen"), ({ site }) => site).values(),
  ].flatMap((own) =>
    own.map(({ site, role, atMs }, index) => ({
      site,
      role,
      fromMs: atMs,
      toMs: Math.max(atMs, own[index + 1]?.atMs ?? endMs),
    })),
  );
  const cuts = steps.flatMap(({ intent, injectedAtMs, undone }) =>
    intent?.siteEffect?.cuts === undefined || injectedAtMs === null
      ? []
      : [
          {
            site: intent.site ?? "",
            fromMs: injectedAtMs,
            toMs: undone?.verified === true ? undone.atMs : endMs,
          },
        ],
  );
  return {
    names: run.sites ?? [],
    roles: roles.toSorted((a, b) => a.fromMs - b.fromMs),
    answers: siteData(entries, "site.answered"),
    cuts,
  };
}

export function foldSites(collected: Collected, evidence: Evidence): SitesResult | null {
  if (collected.run.sites === undefined) return null;
  const ledger = [...evidence.timelines.values()].find(({ series }) => series.type === SITE_LEDGER);
  // After a crash, the journal goes on without anyone watching.
  const endMs = ledger?.untilMs ?? collected.endMs;
  const traced = traceSites(collected, endMs);
  const { roles } = traced;
  const spans = (role: SiteRole, isSite: (site: string) => boolean) =>
    mergeSpans(roles.filter((each) => each.role === role && isSite(each.site)));
  const besideWriterMs = (role: SiteRole): number =>
    traced.names.reduce((sum, name) => {
      const others = spans(role, (site) => site !== name);
      return spans("writer", (site) => site === name).reduce(
        (all, { fromMs, toMs }) => all + overlapMs(others, fromMs, toMs),
        sum,
      );
    }, 0);
  // A run that stopped before its first step may have done so for want of a standby.
  const watchedFromMs = (roles.find(({ role }) => role === "standby") ?? roles[0])?.fromMs;
  const fromMs = Math.min(endMs, collected.steps[0]?.started?.atMs ?? watchedFromMs ?? endMs);
  const switches = findSwitches(traced, collected, evidence);
  return {
    ...traced,
    switches,
    twoWritersMs: roundMs(besideWriterMs("writer") / 2),
    untriedMs: roundMs(besideWriterMs("unreachable")),
    noStandbyMs:
      ledger === undefined
        ? 0
        : roundMs(
            endMs -
              fromMs -
              overlapMs(
                spans("standby", () => true),
                fromMs,
                endMs,
              ),
          ),
    continues:
      siteData(collected.entries, "site.continued").find(
        ({ writer }) => writer === switches[0]?.from,
      ) ?? null,
  };
}

function findSwitches(
  { roles, answers }: Pick<SitesResult, "roles" | "answers">,
  collected: Collected,
  evidence: Evidence,
): readonly Switch[] {
  const writers = roles.filter(({ role }) => role === "writer");
  // A second writer beside the first is no switch.
  const isAlone = (span: RoleSpan): boolean =>
    !writers.some(
      ({ site, fromMs, toMs }) => site !== span.site && fromMs <= span.fromMs && toMs > span.fromMs,
    );
  const terms = writers
    .filter(isAlone)
    .filter(({ site }, index, all) => site !== all[index - 1]?.site);
  const startOf = (term: RoleSpan | undefined): number =>
    term === undefined
      ? Number.POSITIVE_INFINITY
      : (evidence.windows.findLast(({ isFault, faultAtMs }) => isFault && faultAtMs <= term.fromMs)
          ?.faultAtMs ?? term.fromMs);
  const isCounted = collected.ledgers.some(
    ({ probe, complete }) => complete && evidence.timelines.get(probe)?.series.type === SITE_LEDGER,
  );
  return terms.flatMap((old, index) => {
    const term = terms[index + 1];
    if (term === undefined) return [];
    const move = { from: old.site, to: term.site, startedAtMs: startOf(term) };
    const untilMs = startOf(terms[index + 2]);
    const lost = siteData(collected.entries, "site.lost").filter(
      ({ site, fromMs }) => site === old.site && fromMs >= old.fromMs - 1 && fromMs < untilMs,
    );
    const total = (key: "lost" | "stranded" | "afterCut"): number =>
      lost.reduce((sum, each) => sum + (each[key] ?? 0), 0);
    const list = (key: "lost" | "stranded"): string =>
      lost.flatMap(({ numbers }) => numbers[key] || []).join(", ");
    const rows = {
      lost: total("lost"),
      stranded: total("stranded"),
      numbers: { lost: list("lost"), stranded: list("stranded") },
      ...(total("afterCut") > 0 && { afterCut: total("afterCut") }),
    };
    const traffic = [...Map.groupBy(answers, ({ probe }) => probe)].map(([probe, own]) =>
      followTraffic(probe, own, move, untilMs, evidence),
    );
    const fenceMs = measureFenceMs(collected, move.startedAtMs, term.fromMs);
    return [
      {
        ...move,
        writableAfterMs: roundMs(term.fromMs - move.startedAtMs),
        ...(fenceMs > 0 && { fenceMs }),
        rows: isCounted ? rows : null,
        traffic,
      },
    ];
  });
}

function followTraffic(
  probe: string,
  all: readonly Answers[],
  move: Pick<Switch, "from" | "to" | "startedAtMs">,
  untilMs: number,
  evidence: Evidence,
): Traffic {
  const { from, to, startedAtMs } = move;
  const own = all.filter(({ fromMs }) => fromMs >= startedAtMs && fromMs < untilMs);
  const since = (atMs: number | undefined): number | null =>
    atMs === undefined ? null : roundMs(atMs - startedAtMs);
  const series = evidence.timelines.get(probe)?.series;
  const answered = [...Map.groupBy(own, ({ site, answer }) => site ?? answer)].map(
    ([by, runs]) => [by, runs.reduce((sum, { count }) => sum + count, 0)] as const,
  );
  return {
    probe,
    kind: all[0]?.kind ?? "new",
    firstNewMs: since(own.find(({ site }) => site === to)?.fromMs),
    lastOldMs: since(own.findLast(({ site }) => site === from)?.toMs),
    hasMoved: own.at(-1)?.site === to,
    answered: Object.fromEntries(answered),
    failed: series === undefined ? 0 : tallyRequests(series, startedAtMs, untilMs).failed,
  };
}
