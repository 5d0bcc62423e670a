import { relative } from "node:path";
import type { Display } from "../../../../app/display.ts";
import type { Io } from "../../../../app/io.ts";
import { printLines } from "../../../../text/layout.ts";
import { messageJson, say } from "../../../../text/say.ts";
import type { SavedComparison } from "../../app/gate-runs.ts";
import { withDisplayNames } from "../../report/comparison.ts";

/** Prints the regression gate's result, and adds it to a GitHub Actions job. */
export async function printComparison(
  io: Io,
  { comparison, page }: Pick<SavedComparison, "comparison" | "page">,
  display: Display,
): Promise<void> {
  const { json = false, language } = display;
  const [{ printDocument }, { comparisonDocument }, github, { writeToGithub }] = await Promise.all([
    import("../../../../cli/print/document.ts"),
    import("../../report/document.ts"),
    import("../../report/github.ts"),
    import("../../../../cli/github-summary.ts"),
  ]);
  const shown = withDisplayNames(comparison);
  if (json) io.stdout.write(`${messageJson({ type: "comparison", ...comparison, page })}\n`);
  else {
    printDocument(io, comparisonDocument(shown, language), display);
    if (page !== null)
      io.stdout.write(printLines(["", say`Comparison: ${relative(io.cwd, page)}`], language));
  }
  writeToGithub(io, json, () => ({
    annotations: github.comparisonAnnotations(shown),
    outputs: `comparison=${comparison.verdict}\n`,
    summary: github.renderComparisonMarkdown(shown, language),
  }));
}
