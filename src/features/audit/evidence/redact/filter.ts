// Copies what may leave of one line of a journal or ledger, as may-leave.ts lists it.
import { PROTOCOLS } from "../../../../core/records/customers.ts";
import { ENVIRONMENTS } from "../../../../core/target/environment.ts";
import { CHINESE } from "../../../../text/languages.ts";
import { isMessage, type Message, messageText, splitSentence } from "../../../../text/say.ts";
import { parseDuration } from "../../../../util/duration.ts";
import { isObject } from "../../../../util/json.ts";
import { ASSESSMENTS, STAGE_ANSWERS } from "../../../runbooks/core/records/runbook.ts";
import { type Fields, SETTINGS } from "./may-leave.ts";

export interface Filter {
  /** Replaces the names of people and places in a text that may leave. */
  readonly replace: (text: string) => string;
  readonly tokenOf: (value: string) => string;
  /** Called for each value that is dropped. */
  readonly onLeftOut: () => void;
  /** Names that may fill a sentence, because the copy shows them anyway. */
  readonly shownNames: ReadonlySet<string>;
  /** Called for each kept text that names a part of the drill or the cluster. */
  readonly onName?: (name: string) => void;
  /** Examples of lost keys are numbers, so they are dropped instead of replaced. */
  readonly dropLostExamples: boolean;
}

/** Changes no text. */
export const PLAIN_FILTER: Filter = {
  replace: (text) => text,
  tokenOf: (text) => text,
  onLeftOut: () => undefined,
  shownNames: new Set(),
  dropLostExamples: false,
};

/**
 * Keys whose values the code compares with constants. Replacing one would change the event's
 * meaning.
 */
const RESERVED_KEY =
  /^(?:ts|prev|salt|type|phase|stage|kind|op|how|outcome|drill|assertion|run|event|ledgerHead|journalHead|sealedBy|resultDigest|controls)$/;
/** Keys where only these values are constants; in other events they hold a sentence or a name. */
const RESERVED_VALUES: Readonly<Record<string, ReadonlySet<string>>> = {
  what: new Set(["dataVerified", "redundancyRestored", "normalRestored", "redundancyLost"]),
  by: new Set(["signal", "stop", "guard", "error", "people", "firedrill"]),
  answer: new Set([...STAGE_ANSWERS, ...ASSESSMENTS, "failed"]),
  result: new Set(["repaired", "failed", "untested"]),
  connection: new Set(["new", "kept", "mixed"]),
  protocol: new Set(PROTOCOLS),
  name: new Set(["firedrill"]),
  // A cluster is often named like its environment.
  environment: new Set(ENVIRONMENTS),
};
const NAME_KEY =
  /^(?:(?:name|node|member|victim|workload|pod|probe|site|namespace|component|service)s?|endpoint|holder|container|guard|assertion|drill|type|environment)$/;
const URL_QUERY = /(?<=\S\?)\S*=\S*/;

type Mode = "kept" | "masked" | "emptied";

export function filterLine(
  line: Readonly<Record<string, unknown>>,
  fields: Fields,
  filter: Filter,
): Record<string, unknown> {
  const entries = Object.entries(line).flatMap(([key, value]) => {
    const inner = Object.hasOwn(fields.inner ?? {}, key) ? fields.inner?.[key] : undefined;
    const mode = inner === undefined ? findMode(fields, key) : "masked";
    if (mode === undefined) {
      filter.onLeftOut();
      return [];
    }
    const isDropped = mode === "emptied" || (key === "lostExamples" && filter.dropLostExamples);
    const copy = (each: unknown): unknown => {
      if (Array.isArray(each)) return each.map(copy);
      if (typeof each === "string")
        return mode === "kept"
          ? keepText(key, each, filter)
          : maskField(each, line, fields, filter);
      if (!fields.isMap && !inner?.isMap && isMessage(each))
        return filterMessage(each, mode, filter);
      return isObject(each) ? filterLine(each, inner ?? fields, filter) : each;
    };
    return [
      [fields.isMap ? filter.replace(key) : key, isDropped ? empty(value, filter) : copy(value)],
    ];
  });
  return Object.fromEntries(entries);
}

function findMode(fields: Fields, key: string): Mode | undefined {
  const modes = ["kept", "masked", "emptied"] as const;
  return modes.find((mode) => fields[mode]?.split(/\s+/).includes(key)) ?? fields.rest;
}

function empty(value: unknown, filter: Filter): unknown {
  if (value !== null && !(Array.isArray(value) && value.length === 0)) filter.onLeftOut();
  return Array.isArray(value) ? [] : null;
}

function keepText(key: string, text: string, filter: Filter): string {
  if (NAME_KEY.test(key)) filter.onName?.(text);
  if (
    RESERVED_KEY.test(key) ||
    (Object.hasOwn(RESERVED_VALUES, key) && RESERVED_VALUES[key]?.has(text))
  )
    return text;
  // "customers@shop.example.org" is not an e-mail address, and objectives find the probe by its
  // first part.
  if (key === "probe") return text.split("@").map(filter.replace).join("@");
  // A page is not a file, although its path looks like one.
  if (key === "pagePath") return `/${keepText("", text.slice(1), filter)}`;
  const [query] = URL_QUERY.exec(text) ?? [];
  if (query === undefined) return filter.replace(text);
  const at = text.indexOf(query);
  const after = keepText("", text.slice(at + query.length), filter);
  return `${filter.replace(text.slice(0, at))}${filter.tokenOf(query)}${after}`;
}

/** An English sentence is printed again from the message beside it, which tells words from values. */
function maskField(
  text: string,
  siblings: Readonly<Record<string, unknown>>,
  fields: Fields,
  filter: Filter,
): string {
  if (fields === SETTINGS) return parseDuration(text) === undefined ? maskText(text, filter) : text;
  const message = Object.values(siblings)
    .filter(isMessage)
    .find((each) => messageText(each) === text);
  return message === undefined
    ? maskText(text, filter)
    : messageText(filterMessage(message, "masked", filter));
}

function maskText(text: string, filter: Filter): string {
  const isShown = text.split(", ").every((name) => name === "" || filter.shownNames.has(name));
  // A program may answer with a single word that we use too.
  return isShown || (text.includes(" ") && isOurs(text))
    ? filter.replace(text)
    : filter.tokenOf(text);
}

export function filterMessage(message: Message, mode: Mode, filter: Filter): Message {
  const isLayout = splitSentence(message.say).every(
    (part) => typeof part === "number" || !/[\p{L}\p{N}]/u.test(part),
  );
  if (mode === "masked" && !isLayout && !isOurs(message.say))
    return { say: "{0}", with: [filter.tokenOf(messageText(message))] };
  const values = message.with?.map((value) => {
    if (typeof value !== "string")
      return typeof value === "number" ? value : filterMessage(value, mode, filter);
    return mode === "kept" ? keepText("", value, filter) : maskText(value, filter);
  });
  return { say: filter.replace(message.say), ...(values !== undefined && { with: values }) };
}

/** The dictionary has every sentence that this version can put into a report. */
function isOurs(sentence: string): boolean {
  return Object.hasOwn(CHINESE.words, sentence);
}
