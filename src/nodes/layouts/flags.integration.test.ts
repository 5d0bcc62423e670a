import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import { parseFlags } from "../../util/os/flags.ts";
import { FLAG_FUNCTIONS } from "./flags.ts";

function call(script: string, ...args: readonly string[]): string {
  const argv = ["-c", `${FLAG_FUNCTIONS}${script}`, "sh", ...args];
  return execFileSync("sh", argv, { encoding: "utf8" }).trim().replaceAll("\n", " ");
}

test.each([
  ["etcd --a=1=2 --b 3 -c 4", "--a=1=2 --b=3 --c=4"],
  ["--a --b -1 --c", "--a=true --b=-1 --c=true"],
  ["--a_b_c=d_e --f=", "--a-b-c=d_e --f="],
])("a node and the runner both read %s", (line, expected) => {
  const words = line.split(" ");
  expect(call(`printf '%s\\n' "$@" | fd_split_flags`, ...words)).toBe(expected);
  const flags = parseFlags(words).map(({ name, value }) => `--${name}=${value}`);
  expect(flags.join(" ")).toBe(expected);
});

test("etcd's variables are flags, unless they are empty", () => {
  const environment = "HOME=/\nETCD_DATA_DIR=/a_B\nETCD_CONFIG_FILE=";
  expect(call('fd_etcd_flags "$@"', "--name\na", environment)).toBe("--data-dir=/a_B --name=a");
});

test.each([
  "# name: b\r\nname: 'a' # ours\r\npeer-transport-security:\r\n  cert-file: /p\r\n  key-file:\r\nclient-transport-security:\r\n  cert-file: /c\r\ninitial-cluster: a=http://a,b=http://b",
  '{"name":"a","peer-transport-security":{"cert-file":"/p"},\n "client-transport-security": { "cert-file": "/c" }, "initial-cluster":"a=http://a,b=http://b"}',
])("etcd's config file replaces its flags and variables (%#)", (text) => {
  const dir = scratchFolder();
  writeFileSync(join(dir, "e"), text);
  expect(call('fd_etcd_flags "$@"', "--data-dir=/x", "ETCD_CONFIG_FILE=e", "", dir)).toBe(
    `--config-file=${dir}/e --name=a --peer-cert-file=/p --cert-file=/c --initial-cluster=a=http://a,b=http://b`,
  );
});

test("a unit's quoted variable expands to all of its words", () => {
  const systemctl = `systemctl() {
    case $3 in
    ExecStart) echo '{ argv[]=/etcd $ARGS ; ignore_errors=no }' ;;
    Environment) echo 'A=1 "ARGS=--name a --data-dir /d" ETCD_B=2' ;;
    esac
  }`;
  expect(call(`${systemctl}; fd_etcd_unit_flags etcd`)).toBe("--b=2 --name=a --data-dir=/d");
});
