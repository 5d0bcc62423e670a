// Per-item results of a restore from a data backup or from git.
import { z } from "zod";
import { recordField } from "../../../core/records/recorded.ts";
import { counted, isMessage, type Message, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { isObject, type Json } from "../../../util/json.ts";

/** Restored items beyond this limit are counted but not listed. */
const MAX_LISTED = 2000;

const itemShape = z.object({
  /** "Deployment shop/web", "Volume shop/data", "Database app". */
  what: z.string(),
  state: z.enum(["missing", "leftOut", "back"]),
  note: z.string(),
  message: z.custom<Message>(isMessage).nullable().catch(null),
});
export type RestoredItem = z.output<typeof itemShape>;

const shape = z.object({
  of: z.enum(["backup", "git"]),
  source: z.string(),
  /** RFC 3339; null if the source has no timestamp. */
  takenAt: z.string().nullable(),
  /** Time until the copy was ready or the attempt was abandoned. */
  tookMs: z.number(),
  back: z.number(),
  things: z.array(itemShape),
});
export type RestoreSummary = z.output<typeof shape>;

export const ignoreField: z.ZodDefault<z.ZodArray<z.ZodString>> = z
  .array(z.string().min(1))
  .default([])
  .describe(
    'Items that are allowed to be missing, named as in the report: "Secret shop/tls", "Volume shop/cache".',
  );

export function restoredItem(
  what: string,
  state: RestoredItem["state"],
  note: Text = "",
): RestoredItem {
  return { what, state, message: null, ...recordField("note", note) };
}

/** Sums up a restore's items for its evidence, the missing ones first. */
export function summarizeRestore(
  about: Omit<RestoreSummary, "back" | "things">,
  all: readonly RestoredItem[],
  ignore: readonly string[] = [],
): RestoreSummary {
  const judged = all.map((one) =>
    one.state === "missing" && ignore.includes(one.what)
      ? restoredItem(
          one.what,
          "leftOut",
          say`${one.message ?? one.note}; the playbook ignores that`,
        )
      : one,
  );
  const back = itemsWithState("back", { things: judged });
  const things = [
    ...itemsWithState("missing", { things: judged }),
    ...itemsWithState("leftOut", { things: judged }),
  ];
  return {
    ...about,
    tookMs: Math.round(about.tookMs),
    back: back.length,
    things: [...things, ...back.slice(0, MAX_LISTED)],
  };
}

export function itemsWithState(
  state: RestoredItem["state"],
  { things }: Pick<RestoreSummary, "things">,
): readonly RestoredItem[] {
  return things.filter((one) => one.state === state);
}

/** Parses the evidence of a restore. Null for that of any other operation. */
export function restoredEvidence(evidence: Json | undefined): RestoreSummary | null {
  // A failing parse is slow, and the index asks this for every act of every run.
  if (!isObject(evidence) || !("things" in evidence)) return null;
  return shape.safeParse(evidence).data ?? null;
}

/** Summary of a restore with nothing missing. */
export function restoredText(found: RestoreSummary): Message {
  const back = say`${counted(found.back, "item")} restored in ${formatDuration(found.tookMs)}`;
  const leftOut = itemsWithState("leftOut", found).length;
  const all = leftOut === 0 ? back : say`${back}, ${leftOut} left out`;
  return found.of === "git" ? say`rebuilt from git: ${all}` : say`the backup restores: ${all}`;
}
