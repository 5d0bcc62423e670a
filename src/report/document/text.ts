// A document for a terminal or a log.

import { concat, joinWith, printLines } from "../../text/layout.ts";
import { type Language, messageText, say, type Text } from "../../text/say.ts";
import { styled } from "../../util/terminal-text.ts";
import { commandLines, displayWidth, padColumns, wrapColumns, wrapper } from "../columns.ts";
import { NO_VALUE } from "../format.ts";
import { oneLine, plainText } from "../html/escape.ts";
import {
  type Block,
  type Blocks,
  type Inline,
  isText,
  type ReportDocument,
  type Table,
  unfold,
  withSummary,
} from "./model.ts";

export interface TextOptions {
  readonly width: number;
  readonly color: boolean;
  readonly language: Language;
}

/** SGR codes (ECMA-48). */
const STYLES = { bold: 1, none: 2, missed: 31, broken: 31, met: 32, inconclusive: 33 };
const INDENT = "  ";
const GAP = "  ";
const MIN_COLUMN = 12;

type Lines = readonly string[];

export function documentText(
  { opening, sections }: Pick<ReportDocument, "opening" | "sections">,
  options: TextOptions,
): string {
  const folds = sections.map((each) => unfold(each.title, ...withSummary(each)));
  return [...opening, ...folds]
    .map((block) => printLines(blockLines(block, options), options.language))
    .filter((text) => text !== "")
    .join("\n");
}

/** The words of an inline, not yet escaped. */
export function inlineText(inline: Inline): Text {
  if (isText(inline)) return inline;
  switch (inline.type) {
    case "code":
    case "link":
      return inline.text;
    case "badge":
      return concat`${inline.sign} ${inline.text}`;
    case "noted":
      return say`${inlineText(inline.main)} (${inlineText(inline.note)})`;
    case "phrase":
      return joinWith(inline.parts.map(inlineText), " ");
    case "rich":
      return inlineText(inline.plain);
  }
}

function paint(text: string, style: keyof typeof STYLES, { color }: TextOptions): string {
  return color ? styled(STYLES[style], text) : text;
}

function blockLines(block: Block | false, options: TextOptions): Lines {
  if (block === false) return [];
  const wrap = wrapper(options.width, options.language);
  const styled = (lines: Lines, style: keyof typeof STYLES): Lines =>
    lines.map((line) => paint(line, style, options));
  const inner = (blocks: Blocks): Lines => blocks.flatMap((each) => blockLines(each, options));
  switch (block.type) {
    case "banner":
      return [
        ...styled(styled(wrap(block.line, "", `${block.sign} `), block.tone), "bold"),
        ...wrap(block.sentence, INDENT),
        ...styled(block.about === undefined ? [] : wrap(block.about, INDENT), "none"),
      ];
    case "action":
      return [
        ...wrap(block.text, ""),
        ...block.lines.flatMap((line) =>
          line.startsWith("firedrill ")
            ? commandLines(oneLine(line), options.width - INDENT.length).map(
                (part) => INDENT + part,
              )
            : INDENT + oneLine(line),
        ),
      ];
    case "table":
      return [
        ...(block.captionHidden === true ? [] : wrap(block.caption, INDENT)),
        ...tableLines(block, options),
      ];
    case "heading":
      return styled(wrap(inlineText(block.text), INDENT), "bold");
    case "paragraph":
      return wrap(inlineText(block.text), INDENT);
    case "list":
      return block.items.flatMap((item) => wrap(inlineText(item), INDENT, "- "));
    case "facts":
      return block.entries.flatMap(([name, value]) =>
        wrap(say`${name}: ${inlineText(value)}`, INDENT),
      );
    case "listing":
      return plainText(block.text)
        .split("\n")
        .map((line) => `${INDENT}${INDENT}${line}`);
    case "fold": {
      const body = inner(block.body);
      return body.length === 0 ? [] : [...styled(wrap(block.title, ""), "bold"), ...body];
    }
    case "figure":
      return inner(block.plain);
  }
}

function tableLines(shown: Table, options: TextOptions): Lines {
  const { columns, rows, isCompact = false } = shown;
  const all = [columns.map(({ title }) => title), ...rows];
  const print = (cell: Inline = ""): string =>
    oneLine(messageText(inlineText(cell), options.language));
  const widths = columns.map((_, at) =>
    all.reduce((max, row) => Math.max(max, displayWidth(print(row[at]))), 0),
  );
  const fits = (): boolean =>
    widths.reduce((sum, width) => sum + GAP.length + width, 0) <= options.width;
  // A name can't be wrapped, and would push the rest of its row out of line.
  const floors = columns.map((_, at) =>
    all
      .flatMap((row) => wrapColumns(print(row[at]), MIN_COLUMN))
      .reduce((max, line) => Math.max(max, displayWidth(line)), MIN_COLUMN),
  );
  while (!fits()) {
    const shrinkable = widths.map((width, at) => (width > (floors[at] ?? 0) ? width : 0));
    const widest = Math.max(...shrinkable);
    if (!isCompact || widest === 0) return cardLines(shown, options);
    widths[shrinkable.indexOf(widest)] = widest - 1;
  }
  return all.flatMap((row, index) => {
    const wrapped = row.map((cell, at) => wrapColumns(print(cell), widths[at] ?? 0));
    return Array.from({ length: Math.max(...wrapped.map(({ length }) => length)) }, (_, line) => {
      const cells = row.map((cell, at) => {
        const words = wrapped[at]?.[line] ?? "";
        const padding = padColumns(words, widths[at] ?? 0).slice(words.length);
        return (
          (!isText(cell) && cell.type === "badge" ? paint(words, cell.tone, options) : words) +
          padding
        );
      });
      const text = `${INDENT}${cells.join(GAP)}`.trimEnd();
      return index === 0 ? paint(text, "none", options) : text;
    });
  });
}

/** A table that is too wide, with each cell on a line of its own. */
function cardLines({ columns, rows }: Table, { width, language }: TextOptions): Lines {
  const wrap = wrapper(width, language);
  return rows.flatMap((row) =>
    row.map(inlineText).flatMap((cell, at) => {
      if (at === 0) return wrap(cell, INDENT, "- ");
      return cell === "" || cell === NO_VALUE
        ? []
        : wrap(say`${columns[at]?.title ?? ""}: ${cell}`, INDENT + INDENT);
    }),
  );
}
