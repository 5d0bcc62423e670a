import { z } from "zod";
import { defineAssertion } from "../../core/assertion.ts";
import { duration, snapshotSources } from "../../core/fields.ts";
import { recordField } from "../../core/records/recorded.ts";
import { type Message, say } from "../../text/say.ts";
import { monoMs } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import { isObject, type Json } from "../../util/json.ts";

/** Asserts that the latest snapshot is recent enough. */
export const snapshotFresh = defineAssertion({
  id: "snapshot-fresh",
  title: "The snapshot is recent",
  summary:
    "Checks the age of a snapshot taken by an earlier step. The age counts from just before the snapshot began, and excludes the time spent verifying it.",
  needs: [],
  params: z.strictObject({
    from: z
      .string()
      .min(1)
      .meta({ examples: ["Take a snapshot"] })
      .describe("Name of the step that took the snapshot.")
      .register(snapshotSources, { files: false }),
    maxAge: duration().describe("Maximum age of the snapshot."),
  }),
  check: async ({ output }, { from, maxAge }) => {
    const snapshot = findSnapshot(output(from));
    if (snapshot === null)
      return { ok: false, ...recordField("observed", say`step "${from}" did not take a snapshot`) };
    const ageMs = monoMs() - snapshot.takenAtMonoMs - snapshot.provedInMs;
    const shown = { age: formatDuration(ageMs), limit: formatDuration(maxAge) };
    const message: Message =
      snapshot.provedInMs < SHOWN_PROOF_MS
        ? say`the snapshot is ${shown.age} old (limit ${shown.limit})`
        : say`the snapshot is ${shown.age} old (limit ${shown.limit}); that age excludes the ${formatDuration(snapshot.provedInMs)} spent verifying the snapshot`;
    return { ok: ageMs <= maxAge, ...recordField("observed", message) };
  },
});

const SHOWN_PROOF_MS = 10_000;

/** The snapshot recorded in a step's output; null if the step took none. */
function findSnapshot(
  output: Json | undefined,
): { readonly file: string; readonly takenAtMonoMs: number; readonly provedInMs: number } | null {
  const evidence =
    isObject(output) && Array.isArray(output["evidence"])
      ? output["evidence"].filter((each) => isObject(each))
      : [];
  const number = (name: string): number | undefined =>
    evidence.map((each) => each[name]).find((value) => typeof value === "number");
  const file = isObject(output) ? output["file"] : undefined;
  const takenAtMonoMs = number("takenAtMonoMs");
  if (typeof file !== "string" || takenAtMonoMs === undefined) return null;
  return { file, takenAtMonoMs, provedInMs: number("provedInMs") ?? 0 };
}
