// Parts of the rebuild procedures that distributions share.

import { posix } from "node:path";
import { stringify } from "yaml";
import { say } from "../../../../text/say.ts";
import type { Flag } from "../../../../util/os/flags.ts";
import { redact } from "../../../../util/redact.ts";
import { shellWords } from "../../../../util/shell-words.ts";
import type { ApiSetting, KitFile, PlacedFile } from "./blueprint.ts";

/** Flags whose value looks like a file's path, but is a folder, an output or a key in etcd. */
const NOT_AN_INPUT =
  /(^|-)(dir|prefix)$|^(audit-log-path|log-file|debug-socket-path|write-config-to|etcd-servers-overrides)$/;

export function findFlagFiles(
  program: string,
  flags: readonly Flag[],
  toHostPath: (path: string) => string,
): readonly KitFile[] {
  return flags
    .filter(({ name, value }) => value.startsWith("/") && !NOT_AN_INPUT.test(name))
    .flatMap(({ name, value }) =>
      // --tls-sni-cert-key has the form CERT,KEY:DOMAINS.
      value
        .replace(/:.*/s, "")
        .split(",")
        .map((path) => ({
          path: toHostPath(posix.resolve("/", path)),
          why: say`${program} reads it as ${`--${name}`}`,
          flag: name,
          toHostPath,
        })),
    );
}

/** A flag with an empty value sets nothing. */
export function toApiSettings(
  flags: readonly Flag[],
  isKept: (flag: Flag) => boolean = () => true,
  toHostPath: (path: string) => string = (path) => path,
): readonly ApiSetting[] {
  return flags
    .filter(({ value }) => value !== "")
    .map((flag) => ({
      ...flag,
      files: findFlagFiles("kube-apiserver", [flag], toHostPath).map(({ path }) => path),
      isLeftOut: !isKept(flag),
    }));
}

/**
 * Whether a flag may be written into the procedure: it holds no secret, and no address of an old
 * machine.
 */
export function isPortable({ name, value }: Flag, oldAddresses: ReadonlySet<string>): boolean {
  const isIdentifier = /issuer|audiences|jwks-uri/.test(`${name}=${value}`);
  const namesMachine = (value.match(/\d+(\.\d+){3}/g) ?? []).some((address) =>
    oldAddresses.has(address),
  );
  return redact(`${name}=${value}`) === `${name}=${value}` && (isIdentifier || !namesMachine);
}

export function installFiles(files: readonly Pick<PlacedFile, "inKit" | "path">[]): string {
  return files
    .map(({ inKit, path }) => `install -D -m 600 "$KIT"/${shellWords([inKit, path])}`)
    .join("\n");
}

/**
 * A command that writes YAML documents. Every value stays on one line, so none can end the
 * here-document or its Markdown block.
 */
export function writeYaml(file: string, documents: readonly unknown[]): string {
  const options = {
    lineWidth: 0,
    defaultStringType: "QUOTE_DOUBLE",
    defaultKeyType: "PLAIN",
    doubleQuotedAsJSON: true,
  } as const;
  return `cat >${file} <<'EOF'\n${documents.map((each) => stringify(each, options)).join("---\n")}EOF`;
}

/** The commands below the line `: NAME` of a script, up to the next such line. */
export function scriptPart(script: string, name: string): string {
  const part = script.split(/^: /m).find((each) => each.startsWith(`${name}\n`));
  if (part === undefined) throw new Error(`the script has no part "${name}"`);
  return part.slice(name.length).trim();
}
