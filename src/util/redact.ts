// Secrets are redacted on write, because nothing can be removed once a hash chain seals it.
const PATTERNS: readonly (readonly [RegExp, string])[] = [
  [
    /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(-----END [A-Z ]*PRIVATE KEY-----|$)/g,
    "[redacted private key]",
  ],
  [
    /\b(authorization|proxy-authorization)(["']?\s*[:=]\s*["']?)(basic|bearer)\s+[A-Za-z0-9+/._~=-]+/gi,
    "$1$2$3 [redacted]",
  ],
  // "$(cat FILE)" names a secret's file, and a runbook has to keep that.
  [
    /\b(password|passwd|secret|(?<!cluster-)token|api[_-]?key|access[_-]?key)(["']?\s*[:=]\s*["']?)(?!\$\(cat )[^\s"',;&]+/gi,
    "$1$2[redacted]",
  ],
  [/\b([a-z][a-z0-9+.-]*:\/\/[^\s/:@]+):[^\s/@]+@/gi, "$1:[redacted]@"],
  [/\beyJ[A-Za-z0-9_-]{8,}\.[A-Za-z0-9_-]{8,}\.[A-Za-z0-9_-]{8,}\b/g, "[redacted token]"],
];

/**
 * Replaces private keys, bearer and basic credentials, and passwords in URLs and assignments with a
 * marker.
 */
export function redact(text: string): string {
  let clean = text;
  for (const [pattern, marker] of PATTERNS) clean = clean.replace(pattern, marker);
  return clean;
}

/** Redacts every string inside a value, leaving keys unchanged. */
export function redactDeep<T>(value: T): T {
  if (typeof value === "string") return redact(value) as T;
  if (Array.isArray(value)) return value.map((inner: unknown) => redactDeep(inner)) as T;
  if (typeof value === "object" && value !== null) {
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, redactDeep(inner as unknown)]),
    ) as T;
  }
  return value;
}

/** Whether a value contains a redaction marker. */
export function wasRedacted(value: unknown): boolean {
  return JSON.stringify(value).includes("[redacted");
}

/** Whether `redactDeep` would redact anything. */
export function hasSecretValue(value: unknown): boolean {
  return wasRedacted(redactDeep(value));
}

const SECRET_NAME = /PASSW(OR)?D|SECRET|TOKEN|CREDENTIALS?$|(API|ACCESS|PRIVATE)_?KEY$/;
/** As kubeconfigs, `kubeadm join` and etcdctl's logins are printed. */
const CLUSTER_SECRETS =
  /(client-key-data"?: *"?|--(?:token|certificate-key|password)[= ]|(?:--user[= ]|ETCDCTL_USER=)[^\s:]{1,99}:)[^\s"]+/g;
/** Shorter values are too likely to be an ordinary word as well. */
const MIN_SECRET_LENGTH = 8;

/**
 * Redacts program output, including assignments such as DB_PASSWORD=… and any occurrence of a
 * secret value from `env`.
 */
export function redactOutput(
  text: string,
  env: Readonly<Record<string, string | undefined>>,
): string {
  const isSecret = (name: string): boolean =>
    SECRET_NAME.test(name) && !/_(FILE|PATH|DIR|NAME|URL)$/.test(name);
  const values = Object.entries(env).flatMap(([name, value = ""]) =>
    isSecret(name) && value.length >= MIN_SECRET_LENGTH ? [value] : [],
  );
  const unnamed = values
    .reduce((rest, value) => rest.replaceAll(value, "[redacted]"), text)
    .replace(CLUSTER_SECRETS, "$1[redacted]");
  return redact(
    unnamed.replace(/\b([A-Z][A-Z0-9_]{0,63})=\S+/g, (all, name: string) =>
      isSecret(name) ? `${name}=[redacted]` : all,
    ),
  );
}

/** Errors about a key file may quote it, so whatever looks like a key or a join token goes too. */
export function redactLogLine(line: string): string {
  return redactOutput(line, {})
    .replace(/\b[a-z0-9]{6}\.[a-z0-9]{16}\b|[\w+/]{22,}={1,2}|\w{32,}/g, "[redacted]")
    .slice(-400);
}
