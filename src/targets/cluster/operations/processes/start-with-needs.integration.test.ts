import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../../../test/support/scratch-folder.ts";
import type { NodeMachine } from "../../../../nodes/access/node-access.ts";
import type { EtcdKeeper } from "../../../../nodes/layouts/keeper.ts";
import { MANIFESTS } from "../../../../nodes/layouts/kubeadm/paths.ts";
import { etcdPodKeeper } from "../../../../nodes/layouts/kubeadm/static-pod-keeper.ts";
import { etcdUnitKeeper } from "../../../../nodes/layouts/systemd/unit-keeper.ts";
import { START_UNIT_WITH } from "../../../../nodes/layouts/systemd/unit-scripts.ts";
import { UNITS } from "../../../../nodes/layouts/timer-units.ts";
import { findNeeds } from "../../../../operations/need-checks.ts";
import { needsStartWith } from "./index.ts";

const REFUSED = [expect.stringContaining("uses a configuration file")];

function fakeMachine(functions: string, folder: string): NodeMachine {
  const script = async (text: string, args: readonly string[]) => {
    const own = args.map((each) => each.replace(MANIFESTS, folder));
    const input = `${functions}\n${text.replaceAll(UNITS, folder)}`;
    const { status, stdout, stderr } = spawnSync("sh", ["-s", ...own], { input, encoding: "utf8" });
    return { exitCode: status, stdout, stderr };
  };
  return { name: "cp-1", access: { script } } as never;
}

async function listUnmet(keeper: EtcdKeeper) {
  const needs = await findNeeds(needsStartWith(keeper), new AbortController().signal);
  return needs.filter(({ ok }) => !ok).map(({ found }) => found);
}

test.each([
  ["--name a", "ETCD_CONFIG_FILE=", []],
  ["--config-file /e.yml", "", REFUSED],
  ["", "ETCD_CONFIG_FILE=/e.yml", REFUSED],
  ["$ARGS", '"ARGS=--name a --config-file /e.yml"', REFUSED],
])("a unit with the flags '%s' and the variables '%s'", async (flags, variables, unmet) => {
  const systemctl = `systemctl() {
    case $3 in
    ExecStart) echo '{ argv[]=/etcd ${flags} ; ignore_errors=no }' ;;
    Environment) echo '${variables}' ;;
    esac
  }`;
  const machine = fakeMachine(systemctl, scratchFolder());
  expect(await listUnmet(etcdUnitKeeper(machine, "etcd", "/etcd"))).toEqual(unmet);
  const { signal } = new AbortController();
  const timer = await machine.access.script(
    `${START_UNIT_WITH}start_unit_with etcd`,
    [],
    {},
    signal,
  );
  expect(timer.stdout.includes("reads its settings from a file")).toBe(unmet.length > 0);
});

test.each([
  ["- --name=a # not --config-file", []],
  ["- --config-file=/e.yml", REFUSED],
  ["- name: ETCD_CONFIG_FILE", REFUSED],
])("a static pod with the line '%s'", async (line, unmet) => {
  const folder = scratchFolder();
  writeFileSync(join(folder, "etcd.yaml"), `    ${line}\n`);
  expect(await listUnmet(etcdPodKeeper(fakeMachine("", folder)))).toEqual(unmet);
});
