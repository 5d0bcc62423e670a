// Drafts the Secrets, ConfigMaps, accounts, priority classes and claims that pods refer to.

import { abbreviateList } from "../../../text/lists.ts";
import { counted, say } from "../../../text/say.ts";
import { isSecretName } from "../../../util/secrets/names.ts";
import type { Entry, PodEntry } from "../deploy/missing/manifests.ts";
import { type Gap, listGaps } from "../deploy/missing/objects.ts";
import { findWriters } from "../deploy/missing/writers.ts";
import { type DraftPart, guessed } from "./part.ts";
import { guessValue, TEST_PASSWORD } from "./test-values.ts";
import { listSyncedKeys, type Variable } from "./variables.ts";

const OTHER_KINDS: Readonly<Record<string, object>> = {
  ServiceAccount: {},
  PriorityClass: { apiVersion: "scheduling.k8s.io/v1", value: 0 },
  PersistentVolumeClaim: {
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
  },
};

/** Lists the references that need a stand-in. An object that a hook may create gets none. */
export function listOpenGaps(entries: readonly Entry[], pods: readonly PodEntry[]): readonly Gap[] {
  const mayWrite = findWriters(entries);
  return listGaps(entries, pods).filter(
    ({ kind, name, isOptional, lacksKeys, late }) =>
      kind !== "CSIDriver" &&
      !lacksKeys &&
      late === undefined &&
      (kind === "Secret" && listSyncedKeys(entries, name) !== undefined
        ? true
        : !isOptional && !mayWrite(`${kind.toLowerCase()}s`)),
  );
}

/** `wired` are the values that lead to stand-ins, and `hints` those that developers use. */
export function draftObjects(
  gaps: readonly Gap[],
  variables: readonly Variable[],
  { wired, hints }: Record<"wired" | "hints", ReadonlyMap<string, string>>,
): DraftPart {
  const chooseValue = (names: readonly string[]): string => {
    const [first = ""] = names;
    const own = names.map((name) => wired.get(name)).find((value) => value !== undefined);
    const hint = hints.get(first) ?? "";
    return own ?? (isHarmless(first, hint) ? hint : guessValue(first));
  };
  const drafted = [...Map.groupBy(gaps, ({ kind, id }) => `${kind} ${id}`)].flatMap(
    ([id, same]) => {
      const [first] = same;
      if (first === undefined) return [];
      const { kind, name, pod } = first;
      const slots = Map.groupBy(
        variables.filter(({ slot }) => slot?.object === id),
        ({ slot }) => slot?.key ?? "",
      );
      const keys = [...new Set([...same.flatMap((each) => each.keys), ...slots.keys()])];
      const data = Object.fromEntries(
        keys.map((key) => [
          key,
          guessed(chooseValue([...(slots.get(key) ?? []).map((each) => each.name), key])),
        ]),
      );
      const metadata = { name, ...(kind !== "PriorityClass" && { namespace: pod.namespace }) };
      const body = OTHER_KINDS[kind] ?? { [kind === "Secret" ? "stringData" : "data"]: data };
      const isBlank = !(kind in OTHER_KINDS) && keys.length === 0;
      const comment = `For ${pod.kind} ${pod.name}.${isBlank ? " Its keys are unknown: add those that the application needs." : ""}`;
      return { id, keys, isBlank, comment, object: { apiVersion: "v1", kind, metadata, ...body } };
    },
  );
  const filled = drafted.filter(({ keys }) => keys.length > 0);
  const blank = drafted.filter(({ isBlank }) => isBlank).map(({ id }) => id);
  const count = filled.flatMap(({ keys }) => keys).length;
  return {
    objects: drafted,
    guesses: [
      ...(filled.length > 0
        ? [
            say`${counted(count, "test value")} in ${abbreviateList(
              filled.map(({ id }) => id),
              5,
            )}`,
          ]
        : []),
      ...(blank.length > 0
        ? [say`no keys for ${abbreviateList(blank, 5)}, because no file names them`]
        : []),
    ],
  };
}

/** Whether a developer's value is a real one, and can be neither a login nor a host. */
function isHarmless(name: string, value: string): boolean {
  if (isSecretName(name) || value === TEST_PASSWORD || /your|change|_here$/i.test(value))
    return false;
  const namesCode = /(?:ENGINE|MODULE|DRIVER|DIALECT|BACKEND)$/.test(name);
  return (namesCode ? /^[\w.]+$/ : /^(?:[\w-]{1,20}|\/[\w/.-]*)$/).test(value);
}
