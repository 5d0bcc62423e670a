// Rules that find the values to redact in a text. Pure: equal values get equal replacements
// everywhere, and only the token secret can reveal the originals.

/** The values of `--redact-field`, with what each covers. */
export const REDACT_FIELDS = {
  operator: "who ran it, who owns the playbook, and e-mail addresses",
  host: "the runner's host name and boot id",
  target: "the target's name",
  address: "IP addresses, hosts of URLs, HOST.DOMAIN:PORT; not loopback",
  path: "absolute file paths",
  ticket: "ticket ids such as OPS-123",
  key: "names of keys in etcd: the sentinel's prefix and the examples of lost writes",
} as const;
export type RedactField = keyof typeof REDACT_FIELDS;

/** Names from a run or reports folder, each replaced wherever it occurs as a whole word. */
export interface RedactNames {
  readonly operator: readonly string[];
  readonly host: readonly string[];
  readonly target: readonly string[];
  readonly key: readonly string[];
  /**
   * Hosts targeted by `service` probes. The journal stores them without a scheme, so no pattern
   * matches them.
   */
  readonly address: readonly string[];
}

export interface RedactRules {
  readonly fields: ReadonlySet<RedactField>;
  /** Extra words from the user, matched literally. */
  readonly words: readonly string[];
  readonly names: RedactNames;
}

/** API paths identify a request, not a file location. */
const API_PATH = /^\/(?:api|apis|livez|readyz|healthz|metrics|v2|v3)(?:\/|$)/;
/** Standards and algorithms look like tickets. */
const TICKET_LOOKALIKE = /^(?:SHA|UTF|ISO|RFC|SOC|NIST|CP|AU|AES|TLS|RSA|EC|IP|X|HTTP)-/;
const LOOPBACK = /^(?:127\.|0\.0\.0\.0|\[?::1?\]?(?::\d+)?$|localhost(?::\d+)?$)/;

const PATTERNS: Readonly<Record<"address" | "path" | "ticket" | "operator", readonly RegExp[]>> = {
  operator: [/(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+/],
  address: [
    /(?<=[a-z][a-z0-9+.-]*:\/\/)[^\s/"'<>,;)\]@]+(?<![.:])/,
    /\[[0-9a-fA-F:]*:[0-9a-fA-F:]*\](?::\d+)?/,
    /(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?![\w.]*\d)(?::\d+)?/,
    /(?<![\w:.])(?:[0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}(?![\w:])/,
    /(?<![\w:.])(?:[0-9a-fA-F]{1,4}:){1,6}:(?:[0-9a-fA-F]{1,4}(?::[0-9a-fA-F]{1,4}){0,5})?(?![\w:])/,
    /(?<![\w.:-])[a-z0-9-]+(?:\.[a-z0-9-]+)+:\d{2,5}(?!\d)/,
  ],
  path: [/(?<![\w/.:~-])~?\/(?:[\w.@%+~:-]+\/)*[\w.@%+~:-]*[\w@%+~-]\/?/],
  ticket: [/(?<![\w-])[A-Z][A-Z]{1,9}-\d{2,7}(?![\w-])/],
};

/** Replaces everything that the rules cover; `tokenOf` makes the replacement of one value. */
export function redactText(
  rules: RedactRules,
): (text: string, tokenOf: (value: string) => string) => string {
  const { fields, words, names } = rules;
  const literals = [
    ...(fields.has("operator") ? names.operator : []),
    ...(fields.has("host") ? names.host : []),
    ...(fields.has("target") ? names.target : []),
    ...(fields.has("address") ? names.address.filter((host) => !LOOPBACK.test(host)) : []),
  ];
  const sources = [
    ...longestFirst(words).map((each) => RegExp.escape(each)),
    ...(fields.has("key") ? longestFirst(names.key).map((each) => RegExp.escape(each)) : []),
    ...(fields.has("operator") ? PATTERNS.operator : []).map(({ source }) => source),
    ...(fields.has("address") ? PATTERNS.address : []).map(({ source }) => source),
    ...(fields.has("path") ? PATTERNS.path : []).map(({ source }) => source),
    ...longestFirst(literals).map(
      (name) => `(?<![\\p{L}\\p{N}])${RegExp.escape(name)}(?![\\p{L}\\p{N}])`,
    ),
    ...(fields.has("ticket") ? PATTERNS.ticket : []).map(({ source }) => source),
  ];
  if (sources.length === 0) return (text) => text;
  const pattern = new RegExp(sources.map((source) => `(?:${source})`).join("|"), "gu");
  const requested = new Set([...words, ...literals]);
  const isExempt = (value: string): boolean =>
    !requested.has(value) &&
    (API_PATH.test(value) || TICKET_LOOKALIKE.test(value) || LOOPBACK.test(value));
  return (text, tokenOf) =>
    text.replace(pattern, (value) => (isExempt(value) ? value : tokenOf(value)));
}

function longestFirst(values: readonly string[]): readonly string[] {
  return [...new Set(values)]
    .filter((value) => value !== "")
    .sort((a, b) => b.length - a.length || (a < b ? -1 : 1));
}
