import type { Runbook } from "../../src/core/runbook/document.ts";
import { attachContent } from "../../src/features/runbooks/content/attach.ts";
import { readOutline } from "../../src/features/runbooks/outline.ts";
import { splitSteps } from "../../src/features/runbooks/split.ts";

export function fence(code: string, info = "sh"): string {
  return `\n\`\`\`${info}\n${code}\n\`\`\`\n\n`;
}

export function runbookFrom(text: string): Runbook {
  const outline = readOutline(text);
  if ("tooDeepAt" in outline) throw new Error("too deep");
  return attachContent({ file: "book.md", sha256: "", ...splitSteps(outline) }, text);
}
