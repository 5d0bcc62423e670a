// Resolves the secrets that a journaled step only names. While its run is open, their values are
// kept in a private file in Firedrill's home. On another machine, variables have to give them.

import { existsSync, readFileSync } from "node:fs";
import type { StepIntent } from "../../core/records/event.ts";
import type { UndoTimerState } from "../../core/target/target.ts";
import { type Message, say } from "../../text/say.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { redactDeep, wasRedacted } from "../../util/redact.ts";
import { findSecrets, type Secret } from "../../util/secrets/find.ts";
import {
  addSecrets,
  knownSecrets,
  listSecretNames,
  listSecretVariables,
  resolveSecrets,
} from "../../util/secrets/known.ts";
import { exactUndoFile, listActive } from "../state.ts";

/** Also holds each step's whole undo, because text that only looks like a secret has no name. */
type Kept = { readonly secrets?: readonly Secret[] } & Readonly<Record<string, unknown>>;

function readKept(file: string): Kept {
  const kept = existsSync(file) ? parseJson(readFileSync(file, "utf8")) : null;
  return isObject(kept) ? kept : {};
}

/** Keeps what the journal will mask in a step's undo, its check and its clean-up. */
export function keepExactUndo(home: string, run: string, intent: StepIntent): void {
  const { undo, cleanup, recheck, state, noReturn } = redactDeep(intent);
  if (
    intent.undo.length + cleanup.length === 0 ||
    !wasRedacted([undo, cleanup, recheck, state, noReturn])
  )
    return;
  const file = exactUndoFile(home, run);
  const kept = readKept(file);
  const names = listSecretNames([undo, cleanup, recheck, state, noReturn]);
  const secrets = [
    ...(kept.secrets ?? []),
    ...knownSecrets().filter(({ name }) => names.includes(name)),
  ];
  writeFileAtomic(file, JSON.stringify({ ...kept, secrets, [intent.step]: intent.undo }));
}

/** Masks what open runs have kept, because their timers and operations may print it. */
export function maskKeptSecrets(home: string): void {
  for (const { run } of listActive(home))
    addSecrets(readKept(exactUndoFile(home, run)).secrets ?? []);
}

/**
 * Masks the secrets in timers, which hold real operations. They get names of their own, because a
 * journal from another machine may use the plain name for another value.
 */
export function maskTimerSecrets(timers: readonly Pick<UndoTimerState, "ops">[]): void {
  const found = findSecrets(timers.map(({ ops }) => ops));
  addSecrets(found.map(({ name, value }) => ({ name: `timer_${name}`, value })));
}

/** Resolves all that can be. Those values are masked from then on, as they were in the run. */
export function resolveIntent(home: string, run: string, intent: StepIntent): StepIntent {
  if (!wasRedacted(intent)) return intent;
  const { secrets = [], [intent.step]: undo } = readKept(exactUndoFile(home, run));
  addSecrets(secrets);
  const resolved = resolveSecrets(intent, secrets);
  return undo === undefined ? resolved : { ...resolved, undo: undo as StepIntent["undo"] };
}

/** Null if the undo can't be resolved. Run as journaled, it would use the marker as a password. */
export function exactIntent(home: string, run: string, intent: StepIntent): StepIntent | null {
  const resolved = resolveIntent(home, run, intent);
  return wasRedacted(resolved.undo) ? null : resolved;
}

export function undoByHand(run: string, { name, undo, cleanup, recheck }: StepIntent): Message {
  const variables = listSecretVariables(resolveSecrets([undo, cleanup, recheck]));
  return variables.length === 0
    ? say`"${name}": the undo needs a secret that is not stored in the journal. Undo it by hand, then run: firedrill recover --forget ${run}`
    : say`"${name}": the undo needs a secret that is not stored in the journal. Set ${variables.join(", ")}, and run firedrill recover again`;
}
