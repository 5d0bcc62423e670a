// Text that must not run, or not in another form than the reader sees.
import { expect, test } from "vitest";
import { commandBlocks } from "../../core/runbook/document.ts";
import { findOtherTargets } from "./other-targets.ts";
import { readOutline, type Section } from "./outline.ts";
import { fillPlaceholders, findAssigned } from "./placeholders.ts";
import { splitSteps } from "./split.ts";

const fence = (code: string, info = "sh"): string => `\n\`\`\`${info}\n${code}\n\`\`\`\n\n`;
const read = (text: string) =>
  splitSteps(readOutline(`# Book\n\n## 1. Look\n${fence("ls")}${text}`) as Section);
const blocks = (text: string) => read(text).steps.flatMap(commandBlocks);

test.each([
  ["a comment beside prompts", fence("# rm -rf data if all else fails\n$ ls", "console")],
  ["a fence in a comment", `<details>\n<!--\n${fence("rm -rf data")}-->\n`],
  [
    "a forced block's neighbour",
    `## Troubleshooting\n${fence("ls", "sh { ignore=false }")}${fence("rm -rf data")}`,
  ],
  ["another spelling of true", fence("rm -rf data", "sh { excludeFromRunAll=True }")],
  ["the rollback of a restore", `## Rollback the restore\n${fence("rm -rf data")}`],
  ["a bold rollback", `**Rollback**\n${fence("rm -rf data")}`],
  ["a folded rollback", `<details><summary>Rollback</summary>\n${fence("rm -rf data")}</details>`],
  ["an unclosed fence", "```sh\nls\n\n## Rollback\nrm -rf data"],
])("%s doesn't run", (_name, text) => {
  const code = blocks(text)
    .map((block) => block.code)
    .join("\n");
  expect([code.startsWith("ls"), /^rm/m.test(code)]).toEqual([true, false]);
});

test("a continuation prompt never becomes a redirection", () => {
  expect(blocks(fence("$ for i in 1; do\n> /bin/date\n> done", "console"))[1]?.code).toBe(
    "for i in 1; do\n/bin/date\ndone",
  );
});

test.each([
  ["DIR=<DIR>/member; rm -r $DIR", "DIR=/data/member; rm -r $DIR"],
  ["sed 's/$DIR/x/' \"$(ls $DIR)\"", "sed 's/$DIR/x/' \"$(ls /data)\""],
  ["echo $root$DIR", "DIR=/data; echo $root$DIR"],
])("filling %s keeps its meaning", (code, filled) => {
  expect(fillPlaceholders(code, { DIR: "/data" }, findAssigned(read(fence(code))))).toBe(filled);
});

test.each(["-o HostName=prod", "-oProxyJump=ops@prod"])("ssh %s names another host", (option) => {
  expect(blocks(fence(`ssh ${option} cp1 true`)).flatMap(findOtherTargets)).toContainEqual(
    expect.objectContaining({ destination: "prod" }),
  );
});
