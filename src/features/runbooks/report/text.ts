// A runbook as plain lines. No meaning depends on colour, and code is never cut, wrapped or
// indented, so that a copied here-document still works.

import {
  mergeByStrike,
  type Piece,
  type Row,
  readStrikes,
  type Span,
} from "../../../core/runbook/content.ts";
import { oneLine } from "../../../report/html/escape.ts";
import { concat, joinWith, reword } from "../../../text/layout.ts";
import { atPrint, messageText, say, type Text } from "../../../text/say.ts";
import type { ShownStep } from "../core/records/runbook.ts";
import { type ShownCode, selectCode } from "./select.ts";

const MAX_COLUMN_WIDTH = 40;

interface Line {
  readonly text: Text;
  readonly isCode?: true;
}

export function titleText(title: string): Text {
  return title.includes("~~") ? spansText(readStrikes(title)) : title;
}

export function contentLines(pieces: readonly Piece[], step?: ShownStep): readonly Text[] {
  return layOut(pieces, step).map(({ text }) => text);
}

function spansText(spans: readonly Span[]): Text {
  const quoted = spans.map((span) =>
    span.code && !span.address ? { ...span, text: `\`${span.text}\`` } : span,
  );
  const texts = mergeByStrike(quoted).map(({ text, struck }) =>
    struck ? say`[struck out: ${text.replaceAll("\n", " ")}]` : text,
  );
  return joinWith(texts, "");
}

function layOut(pieces: readonly Piece[], step: ShownStep | undefined): readonly Line[] {
  return pieces.flatMap((piece, index) => {
    const isTight =
      index === 0 ||
      (piece.kind === "item" && /^(?:item|paragraph)$/.test(pieces[index - 1]?.kind ?? ""));
    return [...(isTight ? [] : [{ text: "" }]), ...pieceLines(piece, step)];
  });
}

function pieceLines(piece: Piece, step: ShownStep | undefined): readonly Line[] {
  switch (piece.kind) {
    case "paragraph":
      return [{ text: spansText(piece.spans) }];
    case "heading":
      return [{ text: concat`${"#".repeat(piece.level)} ${spansText(piece.spans)}` }];
    case "quote":
      // Pasted into a shell, ">" would overwrite a file.
      return indent(layOut(piece.pieces, step), "| ", "| ");
    case "item":
      return indent(
        layOut(piece.pieces, step),
        `${piece.marker} `,
        " ".repeat(piece.marker.length + 1),
      );
    case "table":
      return [{ text: tableText(piece.rows) }];
    case "listing":
      return selectCode(piece, step).map((shown) => ({ text: codeText(shown), isCode: true }));
  }
}

function indent(lines: readonly Line[], first: string, others: string): readonly Line[] {
  return lines.map((line, index) => {
    const prefix = index === 0 ? first : others;
    return line.isCode
      ? line
      : {
          text: reword(line.text, (words) =>
            (prefix + words.replaceAll("\n", `\n${others}`)).trimEnd(),
          ),
        };
  });
}

export function codeText({ code, labels, isStruck }: ShownCode): Text {
  const body = isStruck ? code.replace(/^.+$/gm, "# ~~$&~~") : code;
  return joinWith([oneLine(concat`# --- ${joinWith(labels, " · ")}`), body, "# ---"], "\n");
}

function tableText(rows: readonly Row[]): Text {
  return atPrint((language) => {
    const [head = [], ...body] = rows.map((row) =>
      row.map((cell) => messageText(spansText(cell), language).replaceAll("\n", " ")),
    );
    const widths = head.map((title, at) =>
      Math.min(
        MAX_COLUMN_WIDTH,
        Math.max(title.length, ...body.map((row) => row[at]?.length ?? 0)),
      ),
    );
    return [head, widths.map((width) => "-".repeat(width)), ...body]
      .map((row) => `| ${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(" | ")} |`)
      .join("\n");
  });
}
