import { z } from "zod";
import { defineDrill } from "../../../../core/drill.ts";
import { duration } from "../../../../core/fields.ts";
import { commandExit } from "../../../../core/operations/commands.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { asFingerprint } from "../../../../drills/shared/as-fingerprint.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { say, type Text } from "../../../../text/say.ts";
import { shellWords } from "../../../../util/shell-words.ts";
import { SITE_FENCE } from "../../core/records.ts";
import { argv, requireSite } from "../shared/sites.ts";

type Fingerprint = { readonly exitCode: number | null; readonly writes: Text | null };

export const siteFence = defineDrill({
  id: SITE_FENCE,
  title: "Fence the writer",
  summary:
    "Runs your command that stops a site from accepting writes, so that the other site can be promoted safely. This fence must survive a restart. It stays after the run: neither the auto-undo timer nor `recover` lifts it.",
  needs: ["command"],
  blastRadius: "none",
  params: z.strictObject({
    argv: argv()
      .meta({ examples: [["./fence"]] })
      .describe(
        "The program that fences the site. kubectl talks to that site, even while it is cut off.",
      ),
    check: argv()
      .meta({ examples: [["./is-fenced"]] })
      .describe(
        "A read-only program that exits with 0 once the fence is in effect and would survive a restart.",
      ),
    lift: argv()
      .meta({ examples: [["./unfence"]] })
      .describe(
        "The command that lets the site write again. Firedrill only prints it for you to run, so include the site's kubectl context.",
      ),
    timeout: duration().prefault("2m").describe("How long the fence's program may take."),
  }),
  siteEffect: ({ check, lift }) => ({ fence: { check, lift } }),
  effect:
    "The check failed before and passes now, and the site-ledger no longer finds the site writable.",
  undoes: "Nothing: the other site may have been promoted since.",
  proveAfter: "break",
  proves: "state",
  effectWithinMs: 240_000,
  prepare: async (context) => ({ site: requireSite(context).own.name }),
  plan: ({ site }, { argv: fence, lift, timeout }) => ({
    breaks: [{ op: "command.run", argv: fence, timeoutMs: timeout }],
    recovers: [],
    undo: [],
    cleanup: [],
    membersDown: [],
    notes: [`NO UNDO: "${site}" stays fenced until you or your procedure run: ${shellWords(lift)}`],
  }),
  fingerprint: async (context, { site }, { check }): Promise<Fingerprint> => ({
    exitCode: await commandExit(context.target, { argv: check, timeoutMs: 30_000 }, context.signal),
    writes: requireSite(context).observer?.findWrites(site) ?? null,
  }),
  prove: (before, after, { site }) => {
    const { exitCode, writes } = asFingerprint<Fingerprint>(after);
    if (asFingerprint<Fingerprint>(before).exitCode === 0)
      return unproved(
        say`the site's fencing check can't show that fencing worked, because it already passed before the site was fenced`,
      );
    if (exitCode !== 0) return unproved(say`site "${site}" is not fenced off`);
    return writes === null
      ? { proved: true, ...recordField("because", say`"${site}" is fenced`) }
      : unproved(say`${writes}`);
  },
});
