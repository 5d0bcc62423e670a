// Turns src/core/stability.ts into the README's two lists and the reference's full tables.
import { type Evidence, type Experimental, STABILITY } from "../src/core/stability.ts";
import { table } from "./markdown-table.ts";

const START = "<!-- tested: generated -->\n";
const END = "<!-- /tested -->";

export function fillShortLists(readme: string): string {
  const list = (kind: "stable" | "experimental"): string =>
    STABILITY.map((each) => {
      const entries: readonly Evidence[] = each[kind];
      return `*${each.area}:* ${entries.flatMap(({ short }) => short ?? []).join(", ")}.`;
    }).join(" ");
  return fill(
    readme,
    [
      `- **Run for real.** ${list("stable")}`,
      `- **Never run, and written from documentation only.** ${list("experimental")}`,
    ].join("\n"),
  );
}

export function fillFullTables(page: string): string {
  const blocks = STABILITY.flatMap(({ area, stable, experimental }) => [
    `### ${area}`,
    table(
      ["stable", "run on"],
      stable.map(({ what, ranOn }) => [what, ranOn]),
    ),
    table(
      ["experimental", "run instead"],
      experimental.map((each) => [describe(each), each.ranOn]),
    ),
  ]);
  return fill(page, blocks.join("\n\n"));
}

function describe({ what, playbooks = [], distributions = [] }: Experimental): string {
  const names = [
    ...playbooks.map((name) => `\`${name}\``),
    ...distributions.filter((name) => !what.includes(name)),
  ];
  return names.length === 0 ? what : `${what}: ${names.join(", ")}`;
}

function fill(page: string, tables: string): string {
  const [start, end] = [page.indexOf(START), page.indexOf(END)];
  if (start < 0 || end < start)
    throw new Error(`README.md and versions.md each need ${START.trim()} and then ${END}`);
  return `${page.slice(0, start)}${START}\n${tables}\n\n${page.slice(end)}`;
}
