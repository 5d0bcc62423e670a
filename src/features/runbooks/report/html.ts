// A runbook in a page. None of the file's own HTML gets through, and no image is loaded.

import { type Piece, type Row, readStrikes, type Span } from "../../../core/runbook/content.ts";
import { type Markup, markup, NOTHING } from "../../../report/html/markup.ts";
import { unfold } from "../../../report/html/parts.ts";
import { joinWith } from "../../../text/layout.ts";
import { say } from "../../../text/say.ts";
import { wasRedacted } from "../../../util/redact.ts";
import type { ShownStep } from "../core/records/runbook.ts";
import { type ShownCode, type ShownRunbook, selectCode, selectPreface } from "./select.ts";

export const CONTENT_STYLE = `
.book p,.book td{white-space:pre-line}.book .heading{margin:.6rem 0 .3rem;font-weight:650}.book blockquote>:last-child{margin-bottom:0}
.book blockquote{margin:.4rem 0;padding:.1rem .8rem;border-left:4px solid var(--open)}
.book ul{list-style:none;padding:0;margin:0 0 .4rem}.book li{display:flex;gap:.5em;margin:0}
.book li>span{flex:none}.book li>div{flex:1;min-width:0}.book li p{margin-bottom:.2rem}
.book pre{margin:0;padding:.35rem .6rem;border:1px solid var(--rule)}.book .block{margin:.1rem 0 .5rem}
.book del{color:var(--soft);text-decoration-thickness:2px}
.preface{border-bottom:1px solid var(--rule);margin-bottom:.6rem}
`;

interface Place {
  readonly step?: ShownStep;
  /** Only the live page has a script to copy with. */
  readonly canCopy?: boolean;
}

export function drawTitle(title: string): Markup {
  return drawSpans(readStrikes(title));
}

export function drawContent(pieces: readonly Piece[], place: Place = {}): Markup {
  return markup`<div class="book">${drawPieces(pieces, place)}</div>`;
}

export function drawPreface(runbook: ShownRunbook, step: ShownStep): Markup {
  return markup`${selectPreface(runbook, step).map(
    ({ label, pieces }) =>
      markup`<div class="preface"><p class="soft">${label}</p>${drawContent(pieces)}</div>`,
  )}`;
}

export function drawWholeFile({ content }: ShownRunbook): Markup {
  return content === undefined ? NOTHING : unfold(say`The whole runbook`, drawContent(content));
}

/** Escaping cuts long values, and an order that is cut must never be followed. */
function uncut(text: string): Markup {
  return markup`${text.match(/.{1,150}/gsu) ?? []}`;
}

function drawSpans(spans: readonly Span[]): Markup {
  return markup`${spans.map((span) => {
    let drawn = span.address ? drawAddress(span.text) : uncut(span.text);
    if (span.code) drawn = markup`<code>${drawn}</code>`;
    if (span.strong) drawn = markup`<strong>${drawn}</strong>`;
    if (span.emphasized) drawn = markup`<em>${drawn}</em>`;
    return span.struck ? markup`<del>${drawn}</del>` : drawn;
  })}`;
}

/** The live page's own address is a key, so a link sends no referrer. */
function drawAddress(address: string): Markup {
  const text = uncut(address);
  if (!/^(?:https?:\/\/|mailto:)/i.test(address) || wasRedacted(address)) return markup` (${text})`;
  return markup` (<a href="${text}" target="_blank" rel="noopener noreferrer">${text}</a>)`;
}

function drawPieces(pieces: readonly Piece[], place: Place): readonly Markup[] {
  const isItem = (index: number): boolean => pieces[index]?.kind === "item";
  return pieces.map((piece, index) => {
    const drawn = drawPiece(piece, place);
    return isItem(index)
      ? markup`${!isItem(index - 1) && markup`<ul>`}${drawn}${!isItem(index + 1) && markup`</ul>`}`
      : drawn;
  });
}

function drawPiece(piece: Piece, place: Place): Markup {
  switch (piece.kind) {
    case "paragraph":
      return markup`<p>${drawSpans(piece.spans)}</p>`;
    case "heading":
      return markup`<p class="heading">${drawSpans(piece.spans)}</p>`;
    case "quote":
      return markup`<blockquote>${drawPieces(piece.pieces, place)}</blockquote>`;
    case "item":
      return markup`<li><span>${piece.marker === "-" ? "•" : piece.marker}</span><div>${drawPieces(piece.pieces, place)}</div></li>`;
    case "table":
      return drawTable(piece.rows);
    case "listing":
      return markup`${selectCode(piece, place.step).map((shown) => drawCode(shown, place))}`;
  }
}

function drawTable([head = [], ...body]: readonly Row[]): Markup {
  const titles = head.map((cell) => markup`<th scope="col">${drawSpans(cell)}</th>`);
  const rows = body.map(
    (row) => markup`<tr>${row.map((cell) => markup`<td>${drawSpans(cell)}</td>`)}</tr>`,
  );
  return markup`<table><thead><tr>${titles}</tr></thead><tbody>${rows}</tbody></table>`;
}

export function drawCode(
  { code, line, runs, isStruck, labels }: ShownCode,
  { canCopy = false }: Place,
): Markup {
  const text = isStruck ? markup`<del>${uncut(code)}</del>` : uncut(code);
  const hasSecret = wasRedacted(code) && !isStruck;
  const button =
    canCopy &&
    runs &&
    !hasSecret &&
    markup`<button data-copied="${say`Copied`}">${say`Copy`}</button>`;
  const note =
    hasSecret &&
    markup`<p class="inconclusive">${say`A secret is hidden here. Copy line ${line} from the runbook itself.`}</p>`;
  return markup`<small>${joinWith(labels, " · ")}</small><div class="block"><pre><code>${text}</code></pre>${button}</div>${note}`;
}
