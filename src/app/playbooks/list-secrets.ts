// Lists the secrets in a playbook: in its parameters, its commands and its addresses.

import type { Playbook } from "../../core/playbook.ts";
import { commandBlocks } from "../../core/runbook/document.ts";
import { listLookalikes } from "../../util/redact.ts";
import { findInSetting, findSecrets, type Secret } from "../../util/secrets/find.ts";

/** In JSON, the name of a Secret in a field such as `secret`, or in a call of kubectl. */
const SECRET_NAMED = /(?:["\s]|pull)secrets?(?:"[:,]"|[ /])([\w./-]+)/gi;

export function listSecrets({ parameters, method, ...rest }: Playbook): readonly Secret[] {
  // A runbook's prose may only talk about an option such as --token.
  const steps = method.map((step) =>
    step.kind === "runbook"
      ? { ...step, loaded: step.loaded?.runbook.steps.map(commandBlocks) }
      : step,
  );
  const settings = { ...rest, steps, description: null };
  const objectNames = new Set(
    [...JSON.stringify(settings).matchAll(SECRET_NAMED)].flatMap(([, name = ""]) => [
      name,
      ...name.split("/"),
    ]),
  );
  const inParameters = Object.entries(parameters).flatMap(([name, { type, value }]) =>
    (type !== "string" && !(type === "int" && /passw|pwd/i.test(name))) ||
    (/secret$/i.test(name) && objectNames.has(String(value)))
      ? []
      : [
          ...findInSetting(name, String(value)),
          ...listLookalikes(String(value)).map((part) => ({ name, value: part })),
        ],
  );
  return [...inParameters, ...findSecrets(settings)];
}
