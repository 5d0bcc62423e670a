// Both sites on one timeline: each one's role and cuts, and the probes that it answered.

import { mergeSpans, type Span } from "../../../measure/spans.ts";
import { type Markup, markup } from "../../../report/html/markup.ts";
import { paint } from "../../../report/svg/defs.ts";
import { percent, ticks, width } from "../../../report/svg/scale.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import type { SiteRole, SitesResult } from "../core/records.ts";
import { ROLE_TEXT } from "../measure/words.ts";

const ROW = 30;
/** Joins the journal's short runs of answers, at a probe's slowest usual pace. */
const JOIN_MS = 1100;
/** Heights differ too, for print and for colour-blind readers. */
const ROLES: Readonly<Record<SiteRole, readonly [fill: string, height: number]>> = {
  writer: ["#009e73", 12],
  standby: ["#56b4e9", 8],
  readOnly: ["#e69f00", 4],
  blocked: ["#cc79a7", 6],
  unreachable: ["#888888", 1],
};

export function drawSites(
  { names, roles, answers, cuts }: Pick<SitesResult, "names" | "roles" | "answers" | "cuts">,
  span: Span,
): Markup {
  const probes = [...new Set(answers.map(({ probe }) => probe))];
  const siteHeight = ROW * (probes.length + 1) + 10;
  const box = ({ fromMs, toMs }: Span, y: number, height: number, fill: string): Markup | false =>
    toMs > span.fromMs &&
    markup`<rect x="${percent(span, fromMs)}%" width="${width(span, fromMs, toMs)}%" y="${y}" height="${height}" fill="${fill}"/>`;
  const sites = names.map((name, index) => {
    const top = index * siteHeight;
    const own = <T extends { readonly site: string | null }>(all: readonly T[]): readonly T[] =>
      all.filter(({ site }) => site === name);
    const rows = probes.map((probe, row) => {
      const runs = mergeSpans(
        own(answers).flatMap((each) =>
          each.probe === probe ? { fromMs: each.fromMs, toMs: each.toMs + JOIN_MS } : [],
        ),
      );
      const y = top + ROW * (row + 1);
      const boxes = runs.map((run) =>
        box({ ...run, toMs: run.toMs - JOIN_MS }, y + 19, 6, "#0072b2"),
      );
      return markup`<text x="0" y="${y + 14}">${probe}</text>${boxes}`;
    });
    const cutBoxes = mergeSpans(own(cuts)).map((cut) => box(cut, top, siteHeight - 6, "#d33a2c22"));
    return markup`${cutBoxes}<text x="0" y="${top + 13}"><tspan font-weight="bold" font-size="14">${name}</tspan></text>
${own(roles).map((each) => box(each, top + 24 - ROLES[each.role][1] / 2, ROLES[each.role][1], ROLES[each.role][0]))}${rows}
<line x1="0" x2="100%" y1="${top + siteHeight - 6}" y2="${top + siteHeight - 6}" ${paint("line")}/>`;
  });
  const bottom = names.length * siteHeight;
  const times = ticks(span, 0, 4).filter((ms) => percent(span, ms) < 85);
  const key = (text: Text, fill: string, height: number): Markup =>
    markup`<small><svg aria-hidden="true" width="16" height="12"><rect y="${6 - height / 2}" width="16" height="${height}" fill="${fill}"/></svg>&nbsp;${text}&emsp;</small> `;
  const legend = [
    [...new Set(roles.map(({ role }) => role))].map((role) => key(ROLE_TEXT[role], ...ROLES[role])),
    key(say`answers from this site`, "#0072b2", 6),
    cuts.length > 0 && key(say`cut off{@site}`, "#d33a2c22", 12),
  ];
  return markup`<svg role="img" aria-label="${say`Both sites`}" width="100%" height="${bottom + 14}" ${paint("text")}>${sites}
${times.map((ms) => markup`<text x="${percent(span, ms)}%" y="${bottom + 8}">▏${formatDuration(ms)}</text>`)}</svg>
<div>${legend}</div>
`;
}
