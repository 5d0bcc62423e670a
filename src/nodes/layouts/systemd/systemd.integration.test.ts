// The real scripts run in a real shell, with a fake systemctl that logs its calls.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { editedUnit } from "./edited.ts";
import { SERVICE_FUNCTIONS } from "./unit-scripts.ts";

const SYSTEMCTL = `systemctl() {
  echo "$*" >> "$log"
  case "$1 $3" in
  "show RequiredBy") echo "kube-apiserver.service idle.service multi-user.target" ;;
  "is-active idle.service") return 3 ;;
  esac
}
`;
let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "firedrill-unit-"));
});
afterEach(() => rmSync(root, { recursive: true }));

const additions = (): readonly string[] => {
  const folder = join(root, "system", "etcd.service.d");
  return existsSync(folder) ? readdirSync(folder).toSorted() : [];
};
/** Returns the output and the systemctl calls. */
function run(...words: readonly string[]): {
  readonly said: string;
  readonly told: readonly string[];
} {
  const log = join(root, "log");
  writeFileSync(log, "");
  const script = `log=$1; shift\n${SYSTEMCTL}${SERVICE_FUNCTIONS.replaceAll("/etc/systemd/system", join(root, "system"))}\n"$@"`;
  const { status, stdout, stderr } = spawnSync("sh", ["-c", script, "sh", log, ...words], {
    encoding: "utf8",
  });
  expect([status, stderr]).toEqual([0, ""]);
  const acts = readFileSync(log, "utf8").split("\n");
  return { said: stdout.trim(), told: acts.filter((line) => /^(start|stop|kill)/.test(line)) };
}

test("a stopped service is held until released, and its dependents restart with it", () => {
  expect(run("stop_unit", "etcd.service", "kill")).toEqual({
    said: "held",
    told: ["kill -s KILL etcd.service", "stop etcd.service"],
  });
  expect(readFileSync(join(root, "system/etcd.service.d/firedrill-held.conf"), "utf8")).toContain(
    `ConditionPathExists=!${root}/system/etcd.service.d/firedrill-held.conf`,
  );
  expect(run("stop_unit", "etcd.service", "term")).toMatchObject({ said: "already held" });
  expect(run("release_unit", "etcd.service")).toEqual({
    said: "released",
    told: ["start --no-block etcd.service kube-apiserver.service"],
  });
  expect(additions()).toEqual([]);
  expect(run("release_unit", "etcd.service")).toEqual({
    said: "not held",
    told: ["start --no-block etcd.service"],
  });
});

test("a normal start removes the edited settings and keeps other drop-ins", () => {
  run("stop_unit", "etcd.service", "kill");
  const folder = join(root, "system", "etcd.service.d");
  for (const name of ["limits.conf", "firedrill-edited.conf", "firedrill-edited.env"])
    writeFileSync(join(folder, name), "");
  expect(run("edit_unit", "etcd.service").told).toEqual([
    "start --no-block etcd.service kube-apiserver.service",
  ]);
  expect(additions()).toEqual([
    "firedrill-edited.conf",
    "firedrill-edited.env",
    "firedrill-with",
    "limits.conf",
  ]);
  run("release_unit", "etcd.service");
  expect(additions()).toEqual(["limits.conf"]);
});

test("a setting is overridden on the command line if present there, else in the environment", () => {
  const args = [
    "--initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380",
    "--initial-cluster-state=existing",
    "--force-new-cluster",
  ];
  const plain = editedUnit("etcd.service", "/usr/bin/etcd", args, false);
  expect(plain.conf).not.toContain("ExecStart");
  expect(plain.environment.split("\n")).toEqual([
    'ETCD_INITIAL_CLUSTER="a=https://10.0.0.1:2380,b=https://10.0.0.2:2380"',
    'ETCD_INITIAL_CLUSTER_STATE="existing"',
    'ETCD_FORCE_NEW_CLUSTER="true"',
    "",
  ]);
  const flags = editedUnit(
    "etcd.service",
    "/usr/bin/etcd --name a --initial-cluster a=x -initial-cluster-state=new",
    args,
    false,
  );
  expect(flags.conf).toContain(
    "ExecStart=\nExecStart=/usr/bin/etcd --name a --initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380 --initial-cluster-state=existing\n",
  );
  expect(flags.environment).toBe('ETCD_FORCE_NEW_CLUSTER="true"\n');
  expect(() => editedUnit("etcd.service", "/usr/bin/etcd", args, true)).toThrow(
    "uses a configuration file",
  );
});
