// Extracts the translatable sentences from the source.
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseAst } from "rolldown/parseAst";
import { type ESTree, Visitor } from "rolldown/utils";
import { type Counted, counted, oneOrMany, say } from "../../src/text/say.ts";

export interface Sentences {
  /** Each sentence, with the files that use it. */
  readonly said: ReadonlyMap<string, readonly string[]>;
  /** By sentence, the slots that repeat an earlier value: a translation may leave them out. */
  readonly repeated: ReadonlyMap<string, readonly number[]>;
  /** Plain strings, which a run may store and a report may then translate. */
  readonly plain: ReadonlySet<string>;
  /**
   * Files with a count that can't be extracted, because it is not directly in a slot or its words
   * are not literals.
   */
  readonly unreadable: readonly string[];
}

const src = fileURLToPath(new URL("../../src/", import.meta.url));

export function sentencesInSource(): Sentences {
  const [said, plain, unreadable] = [
    new Map<string, string[]>(),
    new Set<string>(),
    [] as string[],
  ];
  const repeated = new Map<string, readonly number[]>();
  for (const file of readdirSync(src, { recursive: true, encoding: "utf8" })) {
    if (!/(?<!\.test|\.d|text\/say)\.ts$/.test(file)) continue;
    const source = readFileSync(`${src}${file}`, "utf8");
    const slots = new Set<unknown>();
    new Visitor({
      TaggedTemplateExpression: ({ tag, quasi }) => {
        if (!isNamed(tag, "say", "sayMarkup")) return;
        for (const slot of quasi.expressions) slots.add(slot);
        const parts = quasi.quasis.map(
          ({ value }) => value.cooked,
        ) as unknown as TemplateStringsArray;
        const sentence = say(parts, ...quasi.expressions.map((slot) => parseCount(slot) ?? "")).say;
        said.set(sentence, [...(said.get(sentence) ?? []), file]);
        const values = quasi.expressions.map(({ start, end }) =>
          source.slice(start, end).replace(/^(?:counted|oneOrMany|formatCount)\(([^,)]*).*/, "$1"),
        );
        repeated.set(
          sentence,
          values.flatMap((value, index) => (values.indexOf(value) < index ? [index] : [])),
        );
      },
      CallExpression: (call) => {
        if (isNamed(call.callee, "counted", "oneOrMany") && !(slots.has(call) && parseCount(call)))
          unreadable.push(file);
      },
      Literal: ({ value }) => void plain.add(String(value)),
    }).visit(parseAst(source, { lang: "ts" }));
  }
  return { said, repeated, plain, unreadable };
}

function isNamed(node: ESTree.Node, ...names: readonly string[]): boolean {
  return node.type === "Identifier" && names.includes(node.name);
}

function parseCount(node: ESTree.Node): Counted | undefined {
  if (node.type !== "CallExpression" || !isNamed(node.callee, "counted", "oneOrMany"))
    return undefined;
  const forms = node.arguments.slice(1);
  if (!forms.every((form) => form.type === "Literal")) return undefined;
  const [one = "", many] = forms.map(({ value }) => String(value));
  return isNamed(node.callee, "counted") ? counted(0, one, many) : oneOrMany(0, one, many ?? "");
}
