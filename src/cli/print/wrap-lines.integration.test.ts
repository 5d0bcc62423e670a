// No command lets a terminal break a word: each line fits, or is a single word.
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { captureIo } from "../../../test/support/run-cli.ts";
import { displayWidth } from "../../report/columns.ts";
import { runCli } from "../main.ts";

const cwd = mkdtempSync(join(tmpdir(), "fd-wrap-"));
cpSync(join(import.meta.dirname, "../../../test/fixtures/recorded"), join(cwd, "reports"), {
  recursive: true,
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

/** Without `columns`, as in a pipe. */
async function print(line: string, columns?: number): Promise<string> {
  let text = "";
  const sink = {
    write: (more: string) => void (text += more),
    columns: columns ?? 10_000,
    isTerminal: columns !== undefined,
  };
  await runCli(line.split(" "), { ...captureIo(cwd).io, stdout: sink, stderr: sink });
  return text;
}

/** Leaves out what continues a command or a comment. Chinese may break anywhere. */
function listWords(text: string): readonly string[] {
  const words = text.match(/[^\u2e80-\uffff\s]+|\S/g) ?? [];
  return words.filter((word) => word !== "\\" && word !== "#");
}

test.each([
  "run --help",
  "list",
  "validate etcd/leader-crash",
  "list drills",
  "explain node-drain",
  "explain etcd-fsync",
  "explain rto",
  "explain etcd/leader-crash",
  "explain no-such-name",
  "status cluster:nowhere",
  "ledger verify",
  "report verify 9aff7b",
  "report verify 9aff7b --lang zh-CN",
  "report trend",
  "report diff 9aff7b 39fced",
])("%s", async (line) => {
  const words = listWords(await print(line));
  for (const columns of [50, 80, 100]) {
    const text = await print(line, columns);
    expect(listWords(text)).toEqual(words);
    const wide = text.split("\n").filter((each) => displayWidth(each) > columns);
    expect(wide.filter((each) => !/^[ #]*(--\S+ )?\S+( \\)?$/.test(each))).toEqual([]);
  }
});

test.each(["etcd/leader-crash", "nodes/zone-loss", "sites/postgres-failover"])(
  "%s is still the same YAML when it is wrapped",
  async (name) => {
    const read = async (columns?: number): Promise<unknown> =>
      parse((await print(`explain ${name}`, columns)).replace(/^.*?(?=apiVersion)/s, ""));
    expect(await read(70)).toEqual(await read());
  },
);

test.each(["list --json", "schema", "completion bash", "report render 9aff7b --format md"])(
  "%s prints data, which is never wrapped",
  async (line) => {
    expect(await print(line, 50)).toBe(await print(line));
  },
);
