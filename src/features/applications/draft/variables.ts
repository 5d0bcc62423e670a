// Lists the variables of an application's containers, with their values or the places that lack
// them. It never reads the value of a Secret.

import { compareText } from "../../../util/compare.ts";
import { isSecretName } from "../../../util/secrets/names.ts";
import {
  type Entry,
  entriesAt,
  listAt,
  listPodContainers,
  type PodEntry,
  textAt,
  valueAt,
} from "../deploy/missing/manifests.ts";
import type { Gap } from "../deploy/missing/objects.ts";
import type { Repository } from "./repository.ts";

export interface Variable {
  readonly name: string;
  /** Set if the manifests give it in plain text. */
  readonly value?: string;
  /** Set if a stand-in has to supply it: the object as "Secret shop/db", and its key. */
  readonly slot?: { readonly object: string; readonly key: string };
}

/** These describe the machine that runs the program, so a developer's values would be wrong. */
const LOCAL_SETTING = /^(?:PORT|HOST|\w*_ENV|DEBUG|BIND\w*|LISTEN\w*)$/;
const SOURCES = [
  { kind: "Secret", one: "secretKeyRef", all: "secretRef" },
  { kind: "ConfigMap", one: "configMapKeyRef", all: "configMapRef" },
] as const;

/** `gaps` are the references that stand-ins will satisfy. */
export function listVariables(
  entries: readonly Entry[],
  pods: readonly PodEntry[],
  gaps: readonly Gap[],
  repository: Repository,
): readonly Variable[] {
  const missing = new Set(gaps.map(({ kind, id }) => `${kind} ${id}`));
  const settings = new Map(
    entries
      .filter(({ kind }) => kind === "ConfigMap")
      .map(({ namespace, name, object }) => [
        `ConfigMap ${namespace}/${name}`,
        new Map(entriesAt(object, "data")),
      ]),
  );
  const follow = (name: string, object: string, key: string): Variable => {
    if (missing.has(object)) return { name, slot: { object, key } };
    const value = settings.get(object)?.get(key);
    return typeof value === "string" ? { name, value } : { name };
  };
  const readOne = (variable: unknown, namespace: string): Variable => {
    const name = textAt(variable, "name") ?? "";
    const value = valueAt(variable, "valueFrom") ? undefined : (textAt(variable, "value") ?? "");
    const [referred] = SOURCES.flatMap(({ kind, one }) => {
      const [object, key] = ["name", "key"].map((field) =>
        textAt(variable, "valueFrom", one, field),
      );
      return object === undefined || key === undefined
        ? []
        : follow(name, `${kind} ${namespace}/${object}`, key);
    });
    return referred ?? (value === undefined ? { name } : { name, value });
  };
  return pods.flatMap((pod) =>
    listPodContainers(pod).flatMap((container) => {
      const imports = listAt(container, "envFrom").flatMap((source) =>
        SOURCES.flatMap(({ kind, all }) => {
          const name = textAt(source, all, "name");
          if (name === undefined) return [];
          const object = `${kind} ${pod.namespace}/${name}`;
          const keys = [...(settings.get(object)?.keys() ?? listSyncedKeys(entries, name) ?? [])];
          return { object, keys, prefix: textAt(source, "prefix") ?? "" };
        }),
      );
      const known = [
        ...listAt(container, "env").map((each) => readOne(each, pod.namespace)),
        ...imports.flatMap(({ object, keys, prefix }) =>
          keys.map((key) => follow(`${prefix}${key}`, object, key)),
        ),
      ];
      // An object that is imported whole hides its keys. A Secret sorts before a ConfigMap here.
      const opaque = imports
        .filter(
          ({ object, keys, prefix }) => missing.has(object) && keys.length === 0 && prefix === "",
        )
        .toSorted((a, b) => compareText(b.object, a.object))[0];
      if (opaque === undefined) return known;
      const hinted = listHintedNames(repository).filter(
        (name) => !known.some((each) => each.name === name),
      );
      return [...known, ...hinted.map((name) => follow(name, opaque.object, name))];
    }),
  );
}

/**
 * Lists the keys that an operator would put into the Secret `name`, such as for an ExternalSecret
 * or a SealedSecret. Undefined if no object asks for that Secret.
 */
export function listSyncedKeys(
  entries: readonly Entry[],
  name: string,
): readonly string[] | undefined {
  const lists = entries.flatMap(({ kind, object, name: own }) => {
    const spec = valueAt(object, "spec");
    const keysAt = (...path: readonly string[]) => entriesAt(spec, ...path).map(([key]) => key);
    const fields = (list: readonly unknown[], field: string) =>
      list.flatMap((each) => textAt(each, field) ?? []);
    if (kind === "SecretProviderClass")
      return listAt(spec, "secretObjects")
        .filter((each) => textAt(each, "secretName") === name)
        .map((each) => fields(listAt(each, "data"), "key"));
    const target = textAt(spec, "target", "name") ?? textAt(spec, "destination", "name") ?? own;
    if (!/.Secret$/.test(kind) || target !== name) return [];
    const data = listAt(spec, "data");
    return [
      [
        ...keysAt("encryptedData"),
        ...keysAt("target", "template", "data"),
        ...fields(data, "secretKey"),
        ...fields(data, "name"),
      ],
    ];
  });
  return lists.length === 0 ? undefined : lists.flat();
}

/** The variables that developers give the application, in its Compose file or in an example. */
export function listHints({ compose, examples }: Repository): ReadonlyMap<string, string> {
  const built = compose.filter(({ image }) => image === undefined);
  return new Map([
    ...examples,
    ...built.toReversed().flatMap(({ environment }) => [...environment]),
  ]);
}

function listHintedNames(repository: Repository): readonly string[] {
  return [...listHints(repository)]
    .filter(
      ([name, value]) =>
        !LOCAL_SETTING.test(name) &&
        (value !== "" || isSecretName(name) || /DATABASE|^DB_/.test(name)),
    )
    .map(([name]) => name);
}
