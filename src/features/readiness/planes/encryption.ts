// Checks that every API server can decrypt what each of the others writes to etcd.

import { type AnyObject, getObjects, getPath, getString } from "../../../core/kube/api-signs.ts";
import type { WantedSetting } from "../../../core/target/process-settings.ts";
import { say } from "../../../text/say.ts";
import { parseJson } from "../../../util/json.ts";
import type { RuleFinding, Unchecked } from "../rule.ts";
import { describeDifference, joinMachines } from "./difference.ts";
import type { PlaneProcess } from "./facts.ts";
import { readFlag } from "./processes.ts";

export const ENCRYPTION: WantedSetting = {
  role: "apiserver",
  flag: "encryption-provider-config",
  reading: "encryption",
};

/** The node reports the first of these if the file has changed since the server started. */
const CHANGED = `changed.${ENCRYPTION.flag}`;
const RELOADS = `${ENCRYPTION.flag}-automatic-reload`;
export const RELOAD_SETTINGS: readonly WantedSetting[] = [CHANGED, RELOADS].map((flag) => ({
  role: "apiserver",
  flag,
  reading: "value",
}));

const PLAIN = "identity";

interface Section {
  /** "NAME.GROUP", where either may be a star. The core group is empty. */
  readonly resources: readonly string[];
  /** The first one encrypts, and all decrypt. */
  readonly keys: readonly string[];
}

export function compareEncryption(
  processes: readonly PlaneProcess[],
): readonly (RuleFinding | Unchecked)[] {
  const all = readFlag(processes, ENCRYPTION.role, ENCRYPTION.flag).map(({ machine, values }) => ({
    machine,
    isSet: values.length > 0,
    sections: getObjects(parseJson(values.at(-1) ?? "{}"), "resources").map(toSection),
  }));
  const unknown = all.filter(({ isSet, sections }) => isSet && sections.length === 0);
  const servers = all.filter((server) => !unknown.includes(server));
  const resources = servers.flatMap(({ sections }) => sections.flatMap((each) => each.resources));
  const evidence = servers.flatMap((writer) => {
    const unable = servers.filter((reader) =>
      resources.some((resource) => {
        const [used = PLAIN] = findKeys(writer.sections, resource);
        return !findKeys(reader.sections, resource).includes(used);
      }),
    );
    return unable.length === 0
      ? []
      : [say`objects that ${writer.machine} stores can't be read on ${joinMachines(unable)}`];
  });
  const outdated = readFlag(processes, ENCRYPTION.role, CHANGED).filter(
    ({ values, flags }) => values.length > 0 && flags.get(RELOADS)?.at(-1) !== "true",
  );
  return [
    ...(outdated.length > 0
      ? [
          {
            unchecked: say`the encryption configuration on ${joinMachines(outdated)} has a modification time after the API server's start, so that server may still use other keys`,
          },
        ]
      : []),
    ...(evidence.length > 0
      ? [{ ...describeDifference(ENCRYPTION.role, ENCRYPTION.flag), evidence }]
      : []),
    ...(unknown.length > 0
      ? [
          {
            unchecked: say`could not parse the encryption configuration on ${joinMachines(unknown)}`,
          },
        ]
      : []),
  ];
}

function toSection(section: AnyObject): Section {
  const names = getPath(section, "resources");
  return {
    resources: (Array.isArray(names) ? names.map(String) : []).map((name) =>
      name.includes(".") ? name : `${name}.`,
    ),
    keys: getObjects(section, "providers").flatMap(listKeys),
  };
}

/** Stored data names its provider and key. A KMS plugin's socket may differ between machines. */
function listKeys(provider: AnyObject): readonly string[] {
  return Object.entries(provider).flatMap(([type, settings]) => {
    if (settings === null) return [];
    if (type === PLAIN) return [PLAIN];
    if (type === "kms")
      return [`kms ${getString(settings, "apiVersion") || "v1"} ${getString(settings, "name")}`];
    return getObjects(settings, "keys").map(
      (key) => `${type} ${getString(key, "name")} ${getString(key, "secret").replace(/\s/g, "")}`,
    );
  });
}

/** A resource that no section covers is stored as plain text. */
function findKeys(sections: readonly Section[], resource: string): readonly string[] {
  const patterns = [resource, `*${resource.slice(resource.indexOf("."))}`, "*.*"];
  const keys = patterns
    .map((pattern) =>
      sections.filter(({ resources }) => resources.includes(pattern)).flatMap((each) => each.keys),
    )
    .find(({ length }) => length > 0);
  return keys ?? [PLAIN];
}
