// Writes what Firedrill prints into a folder, so that its wording can be read as users meet it.
//   node scripts/collect-output.ts FOLDER
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { commands } from "../src/cli/commands/index.ts";
import { documentHtml } from "../src/report/document/html.ts";
import { documentMarkdown } from "../src/report/document/markdown.ts";
import { printFirstScreen, RESULTS } from "../test/simulator/results.ts";
import { invokeCli } from "../test/support/run-cli.ts";

/** The commands that work without a cluster, on the sample reports. */
const COMMANDS = [
  "list",
  "explain node-drain",
  "explain pods-ready",
  "validate etcd/leader-crash",
  "init",
  "status",
  "recover",
  "stop",
  "target list",
  "overdue",
  "ledger verify",
  "report verify 9aff7b",
  "report trend",
  "report diff 9aff7b 39fced",
  "report index",
];

const given = process.argv[2];
if (given === undefined) throw new Error("usage: node scripts/collect-output.ts FOLDER");
const folder = resolve(given);
mkdirSync(folder, { recursive: true });

for (const [name, show] of Object.entries(RESULTS)) {
  const shown = await show();
  const path = join(folder, name.replace(/\W+/g, "-"));
  writeFileSync(`${path}.txt`, printFirstScreen(shown));
  writeFileSync(`${path}.md`, documentMarkdown(shown.document, shown.language));
  writeFileSync(`${path}.html`, documentHtml(shown.document, shown.language));
}

cpSync(join(import.meta.dirname, "../test/fixtures/recorded"), join(folder, "reports"), {
  recursive: true,
});
async function record(file: string, lines: readonly string[]): Promise<void> {
  let text = "";
  for (const line of lines) {
    const { out, err } = await invokeCli(folder, ...line.split(" "));
    text += `$ firedrill ${line}\n${out}${err}\n`;
  }
  writeFileSync(join(folder, file), text);
}
await record("commands.log", COMMANDS);
await record(
  "help.log",
  commands.map(({ name }) => `${name} --help`),
);
