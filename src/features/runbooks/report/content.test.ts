import { expect, test } from "vitest";
import { fence, runbookFrom } from "../../../../test/support/runbook-text.ts";
import { printLines } from "../../../text/layout.ts";
import { ENGLISH, messageText } from "../../../text/say.ts";
import { drawContent } from "./html.ts";
import { type HandOver, stageLines } from "./progress/stage.ts";

function terminal(text: string, stage = 1): string {
  const runbook = runbookFrom(text);
  const steps = runbook.steps.map((step) => ({
    ...step,
    title: step.markedTitle ?? step.title,
    on: [],
  }));
  return printLines(
    stageLines({ data: { ...runbook, steps, by: "people" } } as unknown as HandOver, stage),
    ENGLISH,
  );
}

const page = (text: string): string =>
  messageText(drawContent(runbookFrom(text).content ?? []).markup);

test.each([
  ["Go. ~~Stop it.~~", "Go. [struck out: Stop it.]", "Go. <del>Stop it.</del>"],
  ["Go <s>`rm`</s> ~now~", "[struck out: `rm`] [struck out: now]", "<del><code>rm</code></del>"],
  ["<p>Go <del>back</del></p>", "Go [struck out: back]", "<del>back</del>"],
  [`<del>\n${fence("rm a")}</del>`, "do not run\n# ~~rm a~~", "<del>rm a</del>"],
  [
    "[it][a]\n\n[a]: https://a.test/?b&c",
    "it <https://a.test/?b&c>",
    'href="https://a.test/?b&amp;c"',
  ],
  ['See <a href="../a.md">it</a>', "it <../a.md>", "it (../a.md)"],
  ["![map](a.png)", "![map] <a.png>", "![map] (a.png)"],
  ["> [!WARNING]\n> Hot", "| WARNING: Hot", "<blockquote><p><strong>WARNING:"],
  ["3. a\n3. b\n   - [ ] c", "3. a\n4. b\n   - [ ] c", "<span>4.</span>"],
  ["a|b|c\n-|-|-\n1||3", "| 1 |   | 3 |", "<td>1</td><td></td><td>3</td>"],
  ["<ol><li>a</li><li>b</li></ol>", "1. a\n2. b", "1. a\n2. b"],
  ["Stop <node><!-- never -->.", "Stop <node>.", "Stop &lt;node&gt;."],
  [fence("root@cp2:~# ls\nmember", "console"), "root@cp2:~# ls\nmember", "root@cp2:~# ls\nmember"],
])("%j keeps its meaning", (text, printed, drawn) => {
  expect(terminal(`## 1. Act\n\n${text}`)).toContain(printed);
  expect(page(text)).toContain(drawn);
});

test.each(["## 1. ~~Stop~~ Go", "## <del>1. Stop</del> Go", "1. <s>Stop</s> Go"])(
  "the title %j keeps its strike",
  (title) => {
    expect(terminal(title + fence("ls"))).toContain(
      "Step 1 of 1: [struck out: Stop] Go (book.md:1)\n\n# --- commands",
    );
  },
);

test("text outside the steps comes before the step that it concerns", () => {
  const text = `# T\nOpening\n## Before you start\n- Key\n## 1. A\na\n## Careful\nBetween\n## 2. B\nb\n## Notes\nLast\n## Rollback${fence("rm x")}`;
  expect(terminal(text)).toMatch(/Opening.*- Key.*Last.*- Rollback.*Step 1 of 2/s);
  expect(terminal(text)).not.toMatch(/Between|rm x/);
  expect(terminal(text, 2)).toBe(
    "Read before step 2:\n\n## Careful\n\nBetween\n\nStep 2 of 2: B (book.md:9)\n\nb\n\n",
  );
});

test("a page gets no script, image or unsafe link from the file", () => {
  const text =
    '[a](javascript:b) <a href="data:text/html,b">a</a> ![a](//a.test/b) <img src=x onerror=b>\n\n<script>b</script>';
  expect(page(text)).not.toMatch(/<(?:a|img|script)\b/);
});

test.each([
  "**Password:** `hunter2` opens it",
  "[it](https://ops:hunter2@a.test/?access_token=hunter2)",
  "| user | password |\n|-|-|\n| ops | hunter2 |",
  "| a | b |\n|-|-|\n| Root password | hunter2 |",
  `## Rollback${fence("PGPASSWORD=hunter2 psql -l")}`,
])("the secret in %j is not kept", (text) => {
  expect(JSON.stringify(runbookFrom(text).content)).not.toContain("hunter2");
});
