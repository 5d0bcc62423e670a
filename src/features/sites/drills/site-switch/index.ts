import { z } from "zod";
import { defineDrill } from "../../../../core/drill.ts";
import { duration } from "../../../../core/fields.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { asFingerprint } from "../../../../drills/shared/as-fingerprint.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { say, type Text } from "../../../../text/say.ts";
import { monoMs } from "../../../../util/clock.ts";
import { SITE_SWITCH } from "../../core/records.ts";
import { argv, requireSite } from "../shared/sites.ts";

type Fingerprint = { readonly missing: Text | null; readonly atMs: number };

const MAX_WITHIN_MS = 15 * 60_000;

export const siteSwitch = defineDrill({
  id: SITE_SWITCH,
  title: "Switch sites by a command",
  summary:
    "Runs your program that promotes a site and redirects customers to it, or that turns a site back into a standby. For a Markdown procedure, use a runbook step with `becomes`.",
  needs: ["command"],
  blastRadius: "none",
  addsObjects: true,
  params: z.strictObject({
    argv: argv()
      .optional()
      .meta({ examples: [["./promote"]] })
      .describe(
        "The program to run. Its kubeconfig has a context for each site, but a lost site's context doesn't work. If omitted, the step only waits.",
      ),
    becomes: z
      .enum(["writer", "standby"])
      .default("writer")
      .describe("The site's role after this step."),
    within: duration()
      .refine((ms) => ms > 0 && ms <= MAX_WITHIN_MS, {
        error: "a command may take up to 15m; use a runbook for more",
      })
      .prefault("5m")
      .describe("How long the program and its effect may take."),
  }),
  siteEffect: ({ becomes }) => ({ becomes }),
  effect:
    "A writer is the only site that acknowledges rows, and it serves the customers. A standby has the writer's recent rows.",
  undoes: "Nothing: a promotion has no undo.",
  proveAfter: "break",
  proves: "state",
  effectWithinMs: MAX_WITHIN_MS + 5000,
  prepare: async (context) => ({ site: requireSite(context).own.name }),
  plan: (_state, { argv: command, within }) => ({
    breaks: command === undefined ? [] : [{ op: "command.run", argv: command, timeoutMs: within }],
    recovers: [],
    undo: [],
    cleanup: [],
    membersDown: [],
  }),
  fingerprint: async (context, { site }, { becomes }): Promise<Fingerprint> => ({
    missing: requireSite(context).observer?.findMissing(site, becomes) ?? null,
    atMs: Math.round(monoMs()),
  }),
  prove: (before, after, { site }, _evidence, { becomes, within }) => {
    const [was, is] = [asFingerprint<Fingerprint>(before), asFingerprint<Fingerprint>(after)];
    if (is.missing !== null)
      return {
        ...unproved(say`${is.missing}`),
        ...(is.atMs - was.atMs > within && { failed: true }),
      };
    return {
      proved: true,
      ...recordField(
        "because",
        becomes === "writer"
          ? say`"${site}" is the only writer`
          : say`"${site}" replicates from the writer`,
      ),
    };
  },
});
