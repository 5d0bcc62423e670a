// Tells a team's limits from Firedrill's defaults, by comparing with the shipped playbooks.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { SHIPPED_PLAYBOOKS } from "../../../app/playbooks/load-playbooks.ts";
import { isExampleSource } from "../../../core/example-source.ts";
import type { Playbook, Registry } from "../../../core/playbook.ts";
import { parsePlaybook } from "../../../playbook/parse.ts";
import { shippedNames } from "../../../playbook/shipped.ts";
import { memoize } from "../../../util/memoize.ts";
import type { PlannedLimit } from "../core/records/exercise.ts";

const readShippedTexts = memoize(async (folder: string): Promise<readonly string[]> => {
  const names = await shippedNames(folder);
  return await Promise.all(names.map((name) => readFile(join(folder, `${name}.yaml`), "utf8")));
});

/**
 * Says of each limit whether it is a default, and what its source is. `fitted` has the limits that
 * apply. One that Firedrill raised to fit is still its own.
 */
export async function traceLimits(
  written: Playbook,
  fitted: Playbook,
  registry: Registry,
): Promise<readonly PlannedLimit[]> {
  if (written.objectives.length === 0) return [];
  const texts = await readShippedTexts(SHIPPED_PLAYBOOKS);
  const shipped = findOriginals(written, texts).flatMap((text) => {
    const parsed = parsePlaybook(text, "shipped.yaml", registry, { set: {} });
    return "playbook" in parsed ? parsed.playbook.objectives : [];
  });
  return written.objectives.map(({ id, promise, source }) => {
    const isOurSource =
      isExampleSource(source) ||
      texts.some((text) => text.includes(`source: "${source}"`)) ||
      shipped.some((each) => source !== null && each.source === source);
    const originals = shipped.filter(
      (each) => each.id === id || (source !== null && each.source === source),
    );
    return {
      id,
      promise: fitted.objectives.find((each) => each.id === id)?.promise ?? promise,
      isDefault:
        originals.length === 0
          ? isOurSource
          : originals.some((each) => isDeepStrictEqual(each.promise, promise)),
      source: isOurSource ? null : source,
    };
  });
}

/** The playbooks of the same name or, for a renamed copy, those with one of its drills. */
function findOriginals({ name, method }: Playbook, texts: readonly string[]): readonly string[] {
  const named = texts.filter((text) => text.includes(`\n  name: ${name}\n`));
  if (named.length > 0) return named;
  const drills = method.flatMap((step) => (step.kind === "drill" ? [step.drill] : []));
  return texts.filter((text) => drills.some((drill) => text.includes(`drill: ${drill}\n`)));
}
