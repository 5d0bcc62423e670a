// Cheat sheets, notes and sample output don't run, and whatever is left out is named.
import { expect, test } from "vitest";
import { fence, runbookFrom } from "../../../test/support/runbook-text.ts";
import { commandBlocks } from "../../core/runbook/document.ts";
import { describeDoubts } from "./doubts.ts";
import { describeLeftOut, describeLeftOutForPlan } from "./lint.ts";

const CLEAR = fence("rm -r data");

function read(rest: string) {
  const runbook = runbookFrom(`# Book\n## 1. Clear${CLEAR}${rest}`);
  const [, ...code] = runbook.steps.flatMap(commandBlocks).map((block) => block.code);
  const hints = [...describeLeftOut(runbook), ...describeDoubts(runbook)].join("\n");
  return { steps: runbook.steps.length, code, hints };
}

test.each([
  "## 2. Command cheat-sheet",
  "## 🧠 Notes & Best Practices",
  "## Quick Reference (copy and paste)",
  "## Useful etcdctl commands",
  "## Cheatsheet\n### 1. Wipe",
  "## TL;DR",
  "## Lessons learned",
  "### Expected output",
  "## 常用命令",
  "**Cheat sheet**",
  "<details><summary>Cheat sheet</summary>\n",
])("%j is not a step, and is named", (title) => {
  expect(read(title + CLEAR)).toEqual({
    steps: 1,
    code: [],
    hints: expect.stringContaining("not a step"),
  });
});

test.each([
  "Note the member's ID",
  "Note: start it last",
  "Take notes",
  "NOTE\n1. Go on",
  "Update the cheat sheet",
  "Summary",
])("%j with a command of its own is a step", (title) => {
  expect(read(`## ${title}${fence("ls /")}`).code).toEqual(["ls /"]);
});

test("background is no reason to drop a quick reference", () => {
  const { steps } = runbookFrom("# Book\n## Quick reference\nCall\n## Background\n### Why\nLocks");
  expect(steps).toHaveLength(1);
});

test("a cheat sheet is the procedure if there is no other", () => {
  const { steps } = runbookFrom(`# Book\n## Cheat sheet${CLEAR}## Rollback${CLEAR}`);
  expect(steps.map(({ title }) => title)).toEqual(["Cheat sheet"]);
});

test.each([
  `**Example output:**${fence("kubeadm join cp1:6443")}`,
  `You should see:${fence("Finished defragmenting")}`,
  fence("etcdctl version: 3.6.1", "console"),
  fence(" NAME     STATUS   AGE\n docker   Ready    1d"),
  fence("node/w1 drained"),
  fence("0 6 * * * kubeadm certs renew all"),
  fence("volumes:\n- name: data"),
])("%j doesn't run, and is named", (text) => {
  expect(read(text)).toMatchObject({ code: [], hints: expect.stringContaining("sample output") });
});

test.each([
  ["kubectl get no\nNAME  AGE\ncp1   1d\nrm  a", "kubectl get no\n\n\nrm  a"],
  ["cat <<E\nNAME  AGE\nE", "cat <<E\nNAME  AGE\nE"],
  ["$ kubectl help\n      $ rm a", "kubectl help"],
])("of %j, only the commands run", (text, code) => {
  expect(read(fence(text)).code).toEqual([code]);
});

test.each([
  ["## Power it on\nPress the button.", 'not a step: "Power it on"'],
  [fence("ansible-playbook site.yml", ""), "not marked as shell"],
  [fence("$ ls\na\netcdctl defrag"), "line 11: no prompt"],
  ["Then `systemctl start etcd`.", "commands in the text"],
  [`## Option B${CLEAR}`, "an alternative"],
  [`## 2. List${fence("ls /")}## Hurry${fence("rm -r data\nls /")}`, "only repeats"],
])("%j gets a hint", (text, hint) => {
  expect(read(text).hints).toContain(hint);
});

test.each(["vi /etc/etcd.service", "nano a.yaml", "chmod 700 data", "./restore.sh", "reboot"])(
  "%j without a prompt is not called sample output",
  (command) => {
    const { code, hints } = read(fence(command, "console"));
    expect(code).toEqual([]);
    expect(hints).toContain("without a prompt");
    expect(hints).not.toContain("sample output");
  },
);

test("a plan keeps the approved words for a command without a prompt", () => {
  const runbook = runbookFrom(`# Book\n## 1. Clear${CLEAR}${fence("vi a", "console")}`);
  expect(describeLeftOutForPlan(runbook).join()).toContain("taken for sample output");
});
