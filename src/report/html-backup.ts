// A rehearsed backup: what it is, what is in it, and how that compares.
import { differences } from "../core/backup-evidence.ts";
import type { RunRecord } from "../core/record.ts";
import { sentenceIn } from "../core/recorded.ts";
import type { Messages } from "../text/messages.ts";
import { formatCount } from "../text/count.ts";
import { backupFacts, type Rehearsed, rehearsedIn } from "./backup-facts.ts";
import { formatInstant, NO_VALUE } from "./format.ts";
import { code, facts, holdsBadge, type Part, table, unfold } from "./html-parts.ts";
import type { Markup } from "./markup.ts";

export function backupPart(record: RunRecord, text: Messages): Part | null {
  const all = rehearsedIn(record);
  const [first] = all;
  if (first === undefined) return null;
  const restores = all.every(({ found }) => found.problem === null);
  return {
    id: "backup",
    title: text.backup.title,
    finding: holdsBadge(restores, first.found.source, text.backup.doesNot),
    isOpen: true,
    body: all.flatMap((each) => bodyOf(each, text)),
  };
}

function bodyOf(rehearsed: Rehearsed, text: Messages): readonly (Markup | false)[] {
  const say = text.backup;
  const { found } = rehearsed;
  const expired = found.kubernetes?.certificates?.expired ?? [];
  return [
    facts([
      ...backupFacts(rehearsed, text),
      ...(found.sha256 === null || found.sha256 === "" ? [] : [[say.digest, code(found.sha256)] as const]),
    ]),
    expired.length > 0 &&
      table({
        caption: say.expiredList,
        columns: [{ title: say.where }, { title: say.notAfter }],
        rows: expired.map(({ where, notAfter }) => [where, formatInstant(notAfter)]),
      }),
    found.kubernetes !== null && Object.keys(found.kubernetes.objects).length > 0 && unfold(say.kinds, kinds(rehearsed, text)),
    found.steps.length > 0 &&
      unfold(
        say.checks,
        table({
          caption: say.checks,
          captionHidden: true,
          columns: [{ title: text.page.method.what }, { title: text.page.method.result }],
          rows: found.steps.map((step) => {
            const detail = step.message === null ? step.detail : sentenceIn({ ...step, message: step.message }, "detail", text);
            return [step.name, holdsBadge(step.ok, detail, detail)];
          }),
        }),
      ),
  ];
}

/** Those that differ come first. */
function kinds({ found: { kubernetes }, comparedWith }: Rehearsed, text: Messages): Markup {
  const say = text.backup;
  if (kubernetes === null) return table({ caption: say.kinds, columns: [], rows: [] });
  const apart = comparedWith === null ? [] : differences(kubernetes, comparedWith);
  const named = new Set(apart.map(({ kind }) => kind));
  const rest = Object.entries(kubernetes.objects).filter(([kind, count]) => count > 0 && !named.has(kind));
  const rows = [
    ...apart.map(({ kind, backup, other }) => [kind, formatCount(backup), formatCount(other)] as const),
    ...rest.map(([kind, count]) => [kind, formatCount(count), formatCount(comparedWith?.objects[kind] ?? 0)] as const),
  ];
  return table({
    caption: say.kinds,
    captionHidden: true,
    columns: [
      { title: say.kind },
      { title: say.here, numeric: true },
      ...(comparedWith === null ? [] : [{ title: comparedWith.what, numeric: true }]),
    ],
    rows: rows.length === 0 ? [[NO_VALUE]] : rows.map((row) => row.slice(0, comparedWith === null ? 2 : 3)),
  });
}
