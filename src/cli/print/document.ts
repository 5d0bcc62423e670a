import type { Display } from "../../app/display.ts";
import type { Io } from "../../app/io.ts";
import type { ReportDocument } from "../../report/document/model.ts";
import { documentText } from "../../report/document/text.ts";

/** Prints a document's first screen, and with --verbose its sections. */
export function printDocument(
  io: Io,
  { opening, sections }: Pick<ReportDocument, "opening" | "sections">,
  { language, verbose = false }: Pick<Display, "language" | "verbose">,
): void {
  const terminal = { width: io.stdout.columns, color: io.color, language };
  const shown = sections.filter(({ isAlwaysShown }) => verbose || isAlwaysShown === true);
  io.stdout.write(`\n${documentText({ opening, sections: shown }, terminal)}`);
}
