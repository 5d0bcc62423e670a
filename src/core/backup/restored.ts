// Per-item results of a restore from a data backup or from git.
import { z } from "zod";
import { counted, isMessage, type Message, say, type Text } from "../../text/say.ts";
import { storedMessage } from "../../text/stored.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Json } from "../../util/json.ts";
import { recorded } from "../records/recorded.ts";

/** Restored items beyond this limit are counted but not listed. */
const MAX_LISTED = 2000;

const thingShape = z.object({
  /** "Deployment shop/web", "Volume shop/data", "Database app". */
  what: z.string(),
  state: z.enum(["missing", "leftOut", "back"]),
  note: z.string(),
  message: z.preprocess(storedMessage, z.custom<Message>(isMessage)).nullable().catch(null),
});
export type Thing = z.output<typeof thingShape>;

const shape = z.object({
  of: z.enum(["backup", "git"]),
  source: z.string(),
  /** RFC 3339; null if the source has no timestamp. */
  takenAt: z.string().nullable(),
  /** Time until the copy was ready or the attempt was abandoned. */
  tookMs: z.number(),
  back: z.number(),
  things: z.array(thingShape),
});
export type Restored = z.output<typeof shape>;

export const ignoreField: z.ZodDefault<z.ZodArray<z.ZodString>> = z
  .array(z.string().min(1))
  .default([])
  .describe('What may be missing, as the report names it: "Secret shop/tls", "Volume shop/cache".');

export function thing(what: string, state: Thing["state"], note: Text = ""): Thing {
  return { what, state, message: null, ...recorded("note", note) };
}

/** Missing items come first. */
export function restored(about: Omit<Restored, "back" | "things">, all: readonly Thing[], ignore: readonly string[] = []): Restored {
  const judged = all.map((one) =>
    one.state === "missing" && ignore.includes(one.what)
      ? thing(one.what, "leftOut", say`${one.message ?? one.note}; the playbook ignores that`)
      : one,
  );
  const back = thingsThatAre("back", { things: judged });
  const things = [...thingsThatAre("missing", { things: judged }), ...thingsThatAre("leftOut", { things: judged })];
  return { ...about, tookMs: Math.round(about.tookMs), back: back.length, things: [...things, ...back.slice(0, MAX_LISTED)] };
}

export function thingsThatAre(state: Thing["state"], { things }: Pick<Restored, "things">): readonly Thing[] {
  return things.filter((one) => one.state === state);
}

/** Null for the evidence of any other operation. */
export function restoredEvidence(evidence: Json | undefined): Restored | null {
  return shape.safeParse(evidence).data ?? null;
}

/** Summary of a restore with nothing missing. */
export function restoredText(found: Restored): Message {
  const back = say`${counted(found.back, "item")} came back in ${formatDuration(found.tookMs)}`;
  const leftOut = thingsThatAre("leftOut", found).length;
  const all = leftOut === 0 ? back : say`${back}, ${leftOut} left out`;
  return found.of === "git" ? say`rebuilt from git: ${all}` : say`the backup restores: ${all}`;
}
