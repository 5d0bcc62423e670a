// Shared code of the drills that take part in a switch between sites.
import { z } from "zod";
import type { ReadContext } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import type { SiteContext } from "../../../../core/sites/context.ts";
import { say } from "../../../../text/say.ts";

export const argv = (): z.ZodArray<z.ZodString> => z.array(z.string()).min(1);

export function requireSite({ site }: ReadContext): SiteContext {
  if (site !== undefined) return site;
  throw createError(
    "PLAYBOOK_INVALID",
    say`this drill needs a playbook with two sites`,
    say`see docs/guides/second-site.md`,
  );
}
