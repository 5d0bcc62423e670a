// Masks secrets in text that comes from users and other programs: the values that the command
// knows, and whatever looks like a credential. The journal masks on write, because nothing can be
// removed once a hash chain seals it.
import {
  atPrint,
  isMessage,
  type Message,
  messageText,
  splitSentence,
  type Text,
} from "../text/say.ts";
import { type Environment, findInEnvironment, findSecrets } from "./secrets/find.ts";
import { knownSecrets } from "./secrets/known.ts";
import { markerFor, type Reach, type Stretch, searchValues } from "./secrets/locate.ts";
import { assignsSecret, isLiteralSecret } from "./secrets/names.ts";

/** Each pattern's only group is what comes before the secret. */
const PATTERNS: readonly (readonly [RegExp, marker: string])[] = [
  [
    /()-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
    "[redacted private key]",
  ],
  [
    /\b((?:authorization|proxy-authorization)["']?\s*[:=]\s*["']?(?:basic|bearer)\s+)[A-Za-z0-9+/._~=-]+/gi,
    "[redacted]",
  ],
  [
    /\b((?:password|passwd|secret|(?<!cluster-)token|api[_-]?key|access[_-]?key)["']?\s*[:=]\s*["']?)[^\s"',;&]+/gi,
    "[redacted]",
  ],
  [/\b([a-z][a-z0-9+.-]*:\/\/(?!\[redacted)[^\s/:@]+:)[^\s/@]+(?=@)/gi, "[redacted]"],
  [/()\beyJ[A-Za-z0-9_-]{8,}\.[A-Za-z0-9_-]{8,}\.[A-Za-z0-9_-]{8,}\b/g, "[redacted token]"],
];

type Search = (text: string) => readonly Stretch[];

const LOOKALIKES: readonly Search[] = PATTERNS.map(
  ([pattern, marker]) =>
    (text) =>
      [...text.matchAll(pattern)].flatMap(({ 0: all, 1: before = "", index }) =>
        before === "" || isLiteralSecret(all.slice(before.length))
          ? [{ from: index + before.length, to: index + all.length, marker }]
          : [],
      ),
);

/** The parts of a text that look like credentials. */
export function listLookalikes(text: string): readonly string[] {
  return LOOKALIKES.flatMap((search) => search(text)).map(({ from, to }) => text.slice(from, to));
}

function listSearches(reach: Reach): readonly Search[] {
  return [...searchValues(knownSecrets(), reach), ...LOOKALIKES];
}

function mask(text: string, searches: readonly Search[]): string {
  const piece = { text, isOwn: false };
  maskPieces([piece], searches);
  return piece.text;
}

/** Masks known secrets, private keys, and passwords in headers, URLs and assignments. */
export function redact(text: string): string {
  return mask(text, listSearches("words"));
}

/** Masks only known secrets, for finished text in which our own words can't be told apart. */
export function redactValues(text: string): string {
  return mask(text, searchValues(knownSecrets(), "assigned"));
}

/** A stretch of a printed message: the words of our sentence, or the value of a slot. */
interface Piece {
  text: string;
  readonly isOwn: boolean;
}

/**
 * Redacts the values in a message's slots, and never its own words. Those still count as context,
 * so the value in `password=${value}` is masked.
 */
export function redactMessage(text: Text): Text {
  const pieces: Piece[] = [];
  const rebuild = listPieces(text, pieces);
  maskPieces(pieces, listSearches("words"));
  return rebuild() as Text;
}

function maskPieces(pieces: readonly Piece[], searches: readonly Search[]): void {
  for (const search of searches) {
    const printed = pieces.map((piece) => piece.text).join("");
    // From the end, so that the positions of earlier matches stay valid.
    for (const stretch of search(printed).toReversed()) maskStretch(pieces, stretch);
  }
}

/** Adds a value's pieces to the list, and returns how to rebuild the value from them. */
function listPieces(value: Text | number, pieces: Piece[]): () => Text | number {
  if (typeof value !== "object") {
    const piece = { text: redact(String(value)), isOwn: false };
    pieces.push(piece);
    return () => (piece.text === String(value) ? value : piece.text);
  }
  const values = value.with ?? [];
  const slots = new Map<number, () => Text | number>();
  for (const part of splitSentence(value.say))
    if (typeof part === "string") pieces.push({ text: part, isOwn: true });
    else slots.set(part, listPieces(values[part] ?? "", pieces));
  return () => {
    const clean = values.map((each, slot) => slots.get(slot)?.() ?? redactDeep(each));
    return value.with === undefined ? value : refill(value, clean);
  };
}

function refill(message: Message, values: readonly (Text | number)[]): Message {
  const [only] = message.with ?? [];
  // The result of `atPrint` has only its English in the slot, and prints other languages itself.
  return message.say === "{0}" && typeof only === "string" && values[0] === only
    ? atPrint((language) => redact(messageText(message, language)))
    : { say: message.say, with: values };
}

function maskStretch(pieces: readonly Piece[], { from, to, marker }: Stretch): void {
  let start = 0;
  for (const piece of pieces) {
    const { text, isOwn } = piece;
    const [first, last] = [Math.max(0, from - start), Math.min(text.length, to - start)];
    if (!isOwn && first < last) piece.text = text.slice(0, first) + marker + text.slice(last);
    start += text.length;
  }
}

/** Fields that hold our own words, ids and digests, by which records refer to each other. */
const OWN_FIELD =
  /(?:^|\.)(?:type|op|kind|event|outcome|run|step|drills?|id|tag|victims|namespaces?|canaryNamespace|fingerprint|sha256|\w*[dD]igest|\w+Head|approvedPlan|target|playbook|(?:target|playbook)\.name)$/;
/** Below these fields, users choose the names. */
const USERS_FIELD = /(?:^|\.)(?:with|params|parameters|set|headers)\./;

/**
 * Masks every string inside a value, leaving keys, ids, digests and the words of messages unchanged.
 * A string beside the message that it was printed from is printed again from the masked one.
 */
export function redactDeep<T>(value: T): T {
  return redactField(value, "", "") as T;
}

/** `label` is the field's name, or the option before an argument. */
function redactField(value: unknown, path: string, label: string): unknown {
  if (typeof value === "string") return redactString(value, path, label);
  if (typeof value === "number" && USERS_FIELD.test(path) && /passw|pwd/i.test(label)) {
    const masked = redactString(String(value), path, label);
    return wasRedacted(masked) ? masked : value;
  }
  if (Array.isArray(value))
    return value.map((inner: unknown, index) => {
      const before: unknown = value[index - 1];
      const isOption = typeof before === "string" && /^(?:--[\w-]+|-[ap])$/.test(before);
      return redactField(inner, path, isOption ? before : "");
    });
  if (typeof value !== "object" || value === null) return value;
  if (isMessage(value) && Object.keys(value).length <= 2) return redactMessage(value);
  const messages = Object.values(value).filter(isMessage);
  const fields = Object.entries(value).map(([key, inner]) => {
    const source = messages.find((each) => messageText(each) === inner);
    return source === undefined
      ? [key, redactField(inner, `${path}.${key}`, key)]
      : [key, messageText(redactMessage(source))];
  });
  return Object.fromEntries(fields);
}

function redactString(text: string, path: string, label: string): string {
  const isUsers = USERS_FIELD.test(path);
  const isName = /^[\w.:/-]+$/.test(text) && !isUsers;
  if (isName && OWN_FIELD.test(path)) return text;
  const secret = knownSecrets().find(({ value }) => value === text);
  if (secret !== undefined && (secret.name === label.toUpperCase() || assignsSecret(label, text)))
    return markerFor(secret);
  if (secret !== undefined && secret.isAmbient !== true && /^-[ap]$/.test(label))
    return markerFor(secret);
  const isField = label !== "" && path.endsWith(label);
  return mask(text, listSearches(isName && isField ? "assigned" : "words"));
}

/** Whether a value contains a redaction marker. */
export function wasRedacted(value: unknown): boolean {
  return JSON.stringify(value).includes("[redacted");
}

/** As kubeconfigs, `kubeadm join` and etcdctl's logins are printed. */
const CLUSTER_SECRETS =
  /(client-key-data"?: *"?|--(?:token|certificate-key|password)[= ]|(?:--user[= ]|ETCDCTL_USER=)(?!\[redacted)[^\s:]{1,99}:)(?!\[redacted)[^\s"]+/g;

/**
 * Masks a program's output, which may also print secrets of its own, as in DB_PASSWORD=…. `env` is
 * for a thread, which doesn't know the command's secrets.
 */
export function redactOutput(text: string, env: Environment = {}): string {
  const own = [...findInEnvironment(env), ...findSecrets(text)];
  const secrets = [...own.map(({ value }) => ({ name: "", value })), ...knownSecrets()];
  return mask(text, [...searchValues(secrets, "output"), ...LOOKALIKES]).replace(
    CLUSTER_SECRETS,
    "$1[redacted]",
  );
}

/**
 * Redacts a line of a log. Errors about a key file may quote it, so whatever looks like a key or a
 * join token goes too.
 */
export function redactLogLine(line: string): string {
  return redactOutput(line)
    .replace(/\b[a-z0-9]{6}\.[a-z0-9]{16}\b|[\w+/]{22,}={1,2}|\w{32,}/g, "[redacted]")
    .slice(-400);
}
