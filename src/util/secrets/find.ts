// Finds the secrets in settings, commands and addresses.
import { assignsSecret, isLiteralSecret, isSecretName, mayBeSecret } from "./names.ts";

export interface Secret {
  readonly name: string;
  readonly value: string;
  /** It is only in the environment, and may have nothing to do with the drill. */
  readonly isAmbient?: boolean;
}

export type Environment = Readonly<Record<string, string | undefined>>;

const WORD = String.raw`(?:"(?<double>[^"]*)"|'(?<single>[^']*)'|(?<bare>[^\s"';&|]+))`;
const NAME = String.raw`(?<name>[\w.-]{1,99})`;
/** The text between a program's name and one of its options. */
const OPTIONS = String.raw`(?= )(?:[^\n;|&]|(?<=\\)\n){0,300}?`;
/** Each finds a value without consuming it, because it may hold the next assignment. */
const ASSIGNMENTS: readonly RegExp[] = [
  String.raw`(?<![\w.-])${NAME}=(?=${WORD})`,
  String.raw`(?<!\S)--${NAME} +(?!-)(?=${WORD})`,
  String.raw`"${NAME}" *: *(?="(?<double>[^"]*)")`,
  String.raw`(?:^|["'])${NAME}: +(?=(?:(?:[Bb]earer|[Bb]asic|[Tt]oken) +)?(?<bare>[^\s"']+)(?:["']|$))`,
].map((pattern) => new RegExp(pattern, "g"));
/** Passwords that have no name, as in URLs, SQL and the short options of common programs. */
const LOGINS: readonly RegExp[] = [
  /:\/\/[^\s/:@]*:(?<bare>[^\s/]+)@/g,
  /\bhttps?:\/\/(?<bare>[^\s/:@]+)@/g,
  /(?:(?<!\S)(?:-u ?|--user[= ])|ETCDCTL_USER=)["']?[a-z][^\s:]*:(?<bare>[^\s"']+)/gi,
  new RegExp(String.raw`\b(?:mysql|mariadb)[^\n;|&]{0,300}? ["']?-p${WORD}`, "g"),
  ...[
    String.raw`(?:redis|valkey)-cli${OPTIONS} -a +`,
    "sshpass(?: +-v)* +-p *",
    `(?:mongo(?:sh|dump|restore|export|import)|(?:docker|podman|nerdctl|registry) +login)${OPTIONS} -p[ =]*`,
  ].map((option) => new RegExp(String.raw`\b${option}(?![-\s])${WORD}`, "g")),
  /\b(?:password|identified(?: +with +\w+)? +by) +'(?<single>[^'\n]+)'/gi,
  /\bhooks\.(?<name>slack)\.com\/(?:services|workflows|triggers)\/(?<bare>[^\s&#"']+)/gi,
];
const QUERY = /[?&#](?<name>[\w.-]+)=(?<bare>[^\s&#"']+)/g;
const QUERY_NAME = /^(?:auth|code)$/i;

function listMatches(
  text: string,
  patterns: readonly RegExp[],
  unnamed = "password",
): readonly Secret[] {
  return patterns
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .map(({ groups = {} }) => ({
      name: groups["name"] ?? unnamed,
      value: groups["double"] ?? groups["single"] ?? groups["bare"] ?? "",
    }));
}

function findInText(text: string, setting?: string): readonly Secret[] {
  const queries = listMatches(text, [QUERY]).filter(
    ({ name }) => isSecretName(name) || QUERY_NAME.test(name),
  );
  return [
    ...[...listMatches(text, LOGINS, setting), ...queries].filter(({ value }) =>
      isLiteralSecret(value),
    ),
    ...listMatches(text, ASSIGNMENTS).filter(
      ({ name, value }) => assignsSecret(name, value) && !isAddress(name, value),
    ),
  ];
}

/** Only its login is secret. The rest tells which database was drilled. */
function isAddress(name: string, value: string): boolean {
  return /dsn$/i.test(name) && /:\/\/|host=/.test(value);
}

/** The secrets in a parameter or a variable: its whole value, or parts of it. */
export function findInSetting(name: string, value: string): readonly Secret[] {
  const isWhole = isSecretName(name) && mayBeSecret(value) && !isAddress(name, value);
  return [...(isWhole ? [{ name, value }] : []), ...findInText(value, name)];
}

/** A number under any other name, such as TOKEN_EXPIRY, is a setting for a secret. */
const ENDS_IN_SECRET = /(?:pass|passw(?:or)?d|pwd?|secret|token|key)$/i;

export function findInEnvironment(env: Environment): readonly Secret[] {
  return Object.entries(env)
    .filter(([name, value = ""]) => !/^\d+$/.test(value) || ENDS_IN_SECRET.test(name))
    .flatMap(([name, value = ""]) => findInSetting(name, value))
    .map((secret) => ({ ...secret, isAmbient: true }));
}

/** The secrets in a command, a list of arguments, or any data that holds them. */
export function findSecrets(data: unknown): readonly Secret[] {
  if (typeof data === "string") return findInText(data);
  if (Array.isArray(data))
    return data.every((each) => typeof each === "string")
      ? findInArguments(data)
      : data.flatMap(findSecrets);
  if (typeof data !== "object" || data === null) return [];
  return Object.entries(data).flatMap(([name, value]) =>
    typeof value === "string" && assignsSecret(name, value)
      ? findInSetting(name, value.replace(/^(?:bearer|basic) +/i, ""))
      : findSecrets(value),
  );
}

/** An argument is one word, spaces included, unless it is a shell's script. */
function findInArguments(argv: readonly string[]): readonly Secret[] {
  const inWords = argv.flatMap((word, index) => {
    const before = argv[index - 1] ?? "";
    const [, name = before.startsWith("--") ? before : "", value = word] =
      /^([\w.-]+)=(.*)$/s.exec(word) ?? [];
    return !/^-\w*c$/.test(before) && !value.startsWith("--") && assignsSecret(name, value)
      ? findInSetting(name, value)
      : findInText(word);
  });
  const quoted = argv.map((word, index) => {
    if (!/^-[ap]$/.test(argv[index - 1] ?? "")) return word;
    return word.includes('"') ? `'${word}'` : `"${word}"`;
  });
  const logins = listMatches(quoted.join(" "), LOGINS);
  return [...inWords, ...logins.filter(({ value }) => isLiteralSecret(value))];
}
