import { expect, test } from "vitest";
import { fence, runbookFrom } from "../../../../test/support/runbook-text.ts";
import { commandBlocks } from "../../../core/runbook/document.ts";
import { findDoubtfulStrikes } from "./struck.ts";

const RM = fence("rm -r data");
const read = (text: string) => runbookFrom(`# Book\n\n${text}\n\n## 9. Look\n${fence("ls")}`);
const commands = (text: string) =>
  read(text)
    .steps.flatMap(commandBlocks)
    .map(({ code }) => code.trim());

test.each([
  `## 1. Clear\n<del>\n${RM}</del>`,
  `## 1. Clear\n<S>Run this\n${RM}</S>`,
  `## 1. Clear\n<div style="text-decoration: line-through">\n${RM}</div>`,
  `## 1. Clear\n~~${RM}~~`,
  `## 1. Clear\n~~Run this${RM}and wait.~~`,
  `## 1. Clear\n~~Run:~~${RM}`,
  `## 1. Clear\n${fence("~~true; rm -r data; true~~")}`,
  `## ~~1. Clear~~\nText\n### Details${RM}`,
  `## Step 1: <strike>Clear</strike> (obsolete)${RM}`,
  `1. ~~Clear~~${RM}`,
  `## 1. Clear\n- ~~Old way~~${RM.replaceAll("\n", "\n  ")}`,
])("the struck-out command in %j doesn't run", (text) => {
  expect(commands(text)).toEqual(["ls"]);
  expect(read(text).leftOut).toMatchObject([{ reason: "struck" }]);
});

test.each([
  [`## 1. ~~Move~~ Delete it${RM}`, 1],
  [`## 1. Clear\nWatch it. ~~Restart etcd first.~~${RM}`, 0],
  [`## 1. Clear\nWait <s> seconds, and look in ~/a or ~/b.${RM}`, 0],
])("the command in %j runs", (text, doubts) => {
  expect(commands(text)).toEqual(["rm -r data", "ls"]);
  expect(findDoubtfulStrikes(read(text))).toHaveLength(doubts);
});

test("a struck-out line among live ones becomes a comment, unless it is data", () => {
  const data = "cat <<E\n~~a~~\nE";
  expect(commands(`## 1. Clear${fence(`~~ls | xargs rm~~\n${data}`)}`)[0]).toBe(
    `# ~~ls | xargs rm~~\n${data}`,
  );
});
