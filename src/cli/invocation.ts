// The flags that a run records, so that its result can say how to repeat it.

import type { Io } from "../app/io.ts";
import { HIDDEN, type Invocation } from "../core/records/invocation.ts";
import { isSecretPath } from "../util/secrets/names.ts";
import type { ParsedOptions } from "./command.ts";

/** They don't change the drill, or a repeat needs new ones. */
const OMITTED = new Set([
  "json",
  "quiet",
  "verbose",
  "set",
  "seed",
  "plan",
  "approval",
  "repeat",
  "retry",
]);

/** These keep their whole values. An unlisted flag may hold a secret, as --fetch does. */
const RECORDED = new Set([
  "target",
  "site",
  "context",
  "config-file",
  "members",
  "with",
  "config",
  "image",
  "deploy",
  "values",
  "upgrade-from",
  "from-values",
  "release",
  "namespace",
  "load-image",
  "replace-image",
  "from-replace-image",
  "allow-host",
  "deploy-timeout",
  "reports",
  "key",
  "operator-key",
  "operator",
  "lang",
  "max-age",
  "ignore",
  "kit",
  "runbook",
  "node-image",
  "namespaces",
  "workloads",
  "storage-class",
  "velero",
  "database",
  "encryption-config",
  "within",
  "images",
  "user",
  "query",
  "prints",
]);

const ADDRESS_FLAGS = new Set(["against", "mirror"]);
/** A password, a token in place of an HTTP user, or a query. */
const ADDRESS_SECRET = /:\/\/[^@]*:.*@|^https?:\/\/.*@|[?=]/s;

const HELM_FLAGS = new Set(["helm-set", "from-helm-set"]);
/** One NAME=VALUE of `helm --set`. A comma ends it, unless it is escaped or inside a list. */
const HELM_PAIR = /(?:\\.|(?<==)\{[^}]*\}?|[^,])+/gs;
const SWITCH = /^(?:true|false|null|)$/;
/** A count, port, size, duration or version. */
const AMOUNT = /^v?\d{1,5}(?:\.\d{1,3}){0,2}(?:[kKMGT]i?|ms|[smh%])?$/;
/** Settings that name an image, an object or a mode. */
const PLAIN_SETTING =
  /(?:image|tag|digest|repository|registry|version|name|namespace|host|class|type|kind|mode|policy|strategy|level|architecture)$/i;

export function describeInvocation(
  command: Invocation["command"],
  { inOrder }: Pick<ParsedOptions, "inOrder">,
  { bucket }: Pick<Io, "bucket">,
  alsoOmitted: readonly string[] = [],
): Omit<Invocation, "set"> {
  const flags = inOrder
    .filter(({ flag }) => !OMITTED.has(flag) && !alsoOmitted.includes(flag))
    .map(({ flag, value }) => {
      // With a bucket, --reports has been replaced by a temporary folder.
      const given = flag === "reports" && bucket !== undefined ? (bucket.url ?? HIDDEN) : value;
      return [flag, hideSecrets(flag, given)] as const;
    });
  return { command, flags };
}

function hideSecrets(flag: string, value: string): string {
  if (value === "" || RECORDED.has(flag)) return value;
  if (HELM_FLAGS.has(flag)) return value.replaceAll(HELM_PAIR, hideHelmValue);
  return ADDRESS_FLAGS.has(flag) && !ADDRESS_SECRET.test(value) ? value : HIDDEN;
}

/** Keeps the name, and a value that can't be a secret. Free text under an unknown name could be. */
function hideHelmValue(pair: string): string {
  const [, name, value = ""] = /^([^=]+)=(.*)$/s.exec(pair) ?? [];
  if (name === undefined) return HIDDEN;
  const isPlain =
    AMOUNT.test(value) || (PLAIN_SETTING.test(name) && !/:\/\/|:.*@(?!sha)|[=?]/.test(value));
  return SWITCH.test(value) || (isPlain && !isSecretPath(name)) ? pair : `${name}=${HIDDEN}`;
}
