// Evidence is not a verdict on a control or a law, so nothing we print or write may use words that
// imply one.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { DRILL_FOLDERS } from "../../../scripts/drill-folders.ts";
import { FORMATS, renderAs } from "../../../src/evidence/reports.ts";
import { packReadme } from "../../../src/features/audit/evidence/pack/readme.ts";
import {
  controlsDoc,
  controlsHtml,
  controlsMarkdown,
} from "../../../src/features/audit/report/controls/page.ts";
import { renderSummary } from "../../../src/report/run/document.ts";
import { annotations, renderStepSummary } from "../../../src/report/run/github.ts";
import { RECORDS } from "../../fixtures/record.ts";
import { audit } from "../../support/index-entries.ts";

const BANNED =
  /\b(?:complian(?:t|ce)|certif(?:ied|ication)|satisf(?:y|ies|ied|ying)|audit-ready|proves|guarantees?d?|meets (?:the )?(?:SOC|NIST|ISO|DORA|PCI|HIPAA|FedRAMP|requirements?|controls?))\b/i;
const root = fileURLToPath(new URL("../../../", import.meta.url));

/** Each occurrence of a banned word, with its context. */
function findBanned(where: string, text: string): readonly string[] {
  return text.split("\n").flatMap((line) => {
    const match = BANNED.exec(line);
    return match === null
      ? []
      : [`${where}: …${line.slice(Math.max(0, match.index - 40), match.index + 60)}`];
  });
}

test("no report of any outcome or format uses a banned word", () => {
  const records = Object.entries(RECORDS).map(([name, make]) => [name, make()] as const);
  const problems = records.flatMap(([name, record]) => [
    ...FORMATS.filter((format) => format !== "csv").flatMap((format) =>
      findBanned(`${name}.${format}`, renderAs(record, format)),
    ),
    ...findBanned(
      `${name} terminal`,
      renderSummary(record, { verbose: true, color: false, width: 100 }),
    ),
    ...findBanned(`${name} annotations`, annotations([record]).join("\n")),
  ]);
  const all = records.map(([, record]) => record);
  const together = [
    renderStepSummary(all),
    controlsMarkdown(audit(all), "2026Q4"),
    controlsHtml(audit(all), "2026Q4"),
    controlsDoc(),
  ];
  const readmes = [true, false].map((redacted) =>
    packReadme({
      period: "2026Q4",
      runs: 2,
      exercises: 1,
      ledgerOnly: [],
      leftOut: [{ folder: "x", why: "y" }],
      redacted,
    }),
  );
  expect([
    ...problems,
    ...[...together, ...readmes].flatMap((text, index) => findBanned(`together ${index}`, text)),
  ]).toEqual([]);
});

test("no document, playbook or example uses a banned word", () => {
  const named = ["README.md", "CHANGELOG.md", "CONTRIBUTING.md", "ARCHITECTURE.md"];
  const below = ["docs", "playbooks", "examples", ...DRILL_FOLDERS.values()].flatMap((folder) =>
    (readdirSync(join(root, folder), { recursive: true }) as string[]).flatMap((name) =>
      /\.(?:md|ya?ml)$/.test(name) ? [join(folder, name)] : [],
    ),
  );
  const problems = [...named, ...below].flatMap((name) =>
    findBanned(name, readFileSync(join(root, name), "utf8")),
  );
  expect(below.length).toBeGreaterThan(30);
  expect(problems).toEqual([]);
});

/**
 * One word for one thing: a disposable cluster, a temporary member, an auto-undo timer. Codes keep
 * their names.
 */
const OTHER_WORDS = /throw-away [a-z]|dead-man(?:'s)? [a-z]/i;

test("help, messages and documents use only the terms disposable cluster and auto-undo timer", () => {
  const read = (name: string): readonly string[] =>
    readFileSync(join(root, name), "utf8").split("\n");
  const listFiles = (folder: string, kind: RegExp): readonly string[] =>
    (readdirSync(join(root, folder), { recursive: true }) as string[]).flatMap((name) =>
      kind.test(name) ? [join(folder, name)] : [],
    );
  const sources = listFiles("src", /(?<!\.test)\.ts$/).flatMap((name) =>
    // Comments are exempt.
    read(name).map((line) => [name, line.replace(/^\s*(?:\/\/|\/?\*).*|\s\/\/ .*/, "")] as const),
  );
  const texts = [
    "README.md",
    ...["docs", "playbooks", "examples", ...DRILL_FOLDERS.values()].flatMap((folder) =>
      listFiles(folder, /\.(?:md|ya?ml)$/),
    ),
  ];
  const lines = [
    ...sources,
    ...texts.flatMap((name) => read(name).map((line) => [name, line] as const)),
  ];
  expect(lines.length).toBeGreaterThan(30_000);
  expect(lines.filter(([, line]) => OTHER_WORDS.test(line))).toEqual([]);
});

/** Words that the glossary replaces. Quoted ones are stored values or a user's name. */
const RETIRED =
  /(?<!["`/-])\b(?:dead-m[ae]n|throw-away|shots?|shooter|mend(?:s|ed|ing)?|anew|nobody|somebody|whoever|of ours)\b(?!["`/])/i;
const RETIRED_NAMES = /\b(?:MOST_|LEAST_|most|least)[A-Z]|DeadM[ae]n|Shooter/;

test("comments and names in the source use the glossary's words", () => {
  const files = (readdirSync(join(root, "src"), { recursive: true }) as string[]).filter((name) =>
    /\.(?:ts|sh|pl)$/.test(name),
  );
  const problems = files.flatMap((name) =>
    readFileSync(join(root, "src", name), "utf8")
      .split("\n")
      .filter(
        (line) =>
          RETIRED_NAMES.test(line) || (/^\s*(?:\/\/|\/?\*|# )/.test(line) && RETIRED.test(line)),
      )
      .map((line) => `${name}: ${line.trim()}`),
  );
  expect(files.length).toBeGreaterThan(1000);
  expect(problems).toEqual([]);
});

test("banned words are detected when present", () => {
  for (const text of [
    "is SOC 2 compliant",
    "this certified run",
    "satisfies CP-4",
    "meets DORA 12",
    "an audit-ready report",
    "which proves it",
    "it guarantees",
  ])
    expect(findBanned("x", text)).toHaveLength(1);
  for (const text of [
    "evidence relevant to CP-4",
    "certificates",
    "met",
    "an approved plan",
    "it meets the members",
  ])
    expect(findBanned("x", text)).toEqual([]);
});
