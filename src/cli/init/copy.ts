// Copies bundled playbooks for the user to edit.
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { SHIPPED_PLAYBOOKS } from "../../app/playbooks/load-playbooks.ts";
import { createError } from "../../core/errors.ts";
import type { Environment } from "../../core/target/environment.ts";
import { shippedNames, suggestShipped } from "../../playbook/shipped.ts";
import { defaultFile } from "../../playbook/variants.ts";
import { say } from "../../text/say.ts";

/**
 * Returns the text of a copy. `header` replaces the line that points to the package's schema. The
 * example owner is dropped. So is a bare local target, which only says that the example's commands
 * are harmless.
 */
export async function copyShippedPlaybook(typed: string, header: string): Promise<string> {
  const wanted = defaultFile(typed);
  const names = (await shippedNames(SHIPPED_PLAYBOOKS)).filter(
    (name) => !name.startsWith("suites/"),
  );
  if (!names.includes(wanted)) {
    const near = suggestShipped(wanted, names);
    throw createError(
      "USAGE",
      say`there is no built-in playbook "${wanted}"`,
      near === undefined ? say`see: firedrill list` : say`did you mean "${near}"?`,
    );
  }
  const text = await readFile(join(SHIPPED_PLAYBOOKS, `${wanted}.yaml`), "utf8");
  return text
    .replace(/^# yaml-language-server: .*\n/, () => header)
    .replace(/^ {2}owner: .*/m, "  # owner: your-team")
    .replace("  target: { type: local }\n", "");
}

/** The runbooks that a shipped playbook names. */
export async function copyShippedRunbooks(
  name: string,
  folder: string,
): Promise<readonly { readonly path: string; readonly text: string }[]> {
  const playbook = join(SHIPPED_PLAYBOOKS, `${defaultFile(name)}.yaml`);
  const files = (await readFile(playbook, "utf8")).match(/(?<=^ +runbook: )[\w-]+\.md$/gm) ?? [];
  return await Promise.all(
    files.map(async (file) => ({
      path: join(folder, file),
      text: await readFile(join(dirname(playbook), file), "utf8"),
    })),
  );
}

/**
 * Copies a playbook without its example target, makes it quarterly, and allows production
 * if it will run there.
 */
export async function copyForExercise(shipped: string, environment: Environment): Promise<string> {
  const text = (await copyShippedPlaybook(shipped, ""))
    .replace(/^ {2}target: .*\n/gm, "")
    .replace(/^( {2}cadence:) .*/m, "$1 quarterly");
  return environment === "production" && !/^ {2}environments:/m.test(text)
    ? text.replace(/^spec:\n/m, "$&  environments: [disposable, staging, production]\n")
    : text;
}
