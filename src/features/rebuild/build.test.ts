import { expect, test } from "vitest";
import { goodRebuild } from "../../../test/support/inspections.ts";
import { kubeadm } from "../../../test/support/lost-cluster.ts";
import { inVirtualTime } from "../../../test/support/virtual-clock.ts";
import { findOverload } from "../../core/backup/overload.ts";
import { findRebuildProblem, NEW_NODES } from "../backups/core/rebuild.ts";
import { buildCopy, type Prepared } from "./build.ts";

const WAITED = "error: kube-apiserver check failed: context deadline exceeded";

test.each([
  ["kubeadm's wait runs out", 70, 1, WAITED, "", "unknown"],
  ["kubeadm's wait runs out", 6, 1, WAITED, "", "no"],
  ["a step is cut off", 70, 124, "", "", "unknown"],
  ["the API never answers", 70, 0, "", "", "unknown"],
  ["the API never answers", 6, 0, "", "", "no"],
  ["the API server rejects a flag", 70, 1, WAITED, "Error: unknown flag: --old", "no"],
  ["a command fails at once", 70, 1, "error: invalid configuration", "", "no"],
])("%s, at a load of %i on two cores", async (_what, load, exitCode, stdout, logged, expected) => {
  const inputs = await kubeadm([]);
  const access = {
    exec: async () => ({ exitCode, stdout }),
    script: async (_script: string, [first]: readonly string[]) =>
      first === "check_seal"
        ? { exitCode: 0, stdout: "intact" }
        : { exitCode: 7, stdout: logged, stderr: "" },
  };
  const nodes = NEW_NODES.map((name) => ({ name, address: "10.9.0.2", access }));
  const copy = {
    ...inputs,
    files: inputs.placed,
    nodes,
    readOverload: () => findOverload([1, load], 2),
  };
  const prepared = { copy, startedMs: 0, rebuild: { levels: [] } } as unknown as Prepared;
  const op = { op: "rebuild.build", tag: "fd-a-1", timeoutMs: 1_800_000 } as const;
  const { rebuild } = await inVirtualTime(() =>
    buildCopy({ ...op, ignore: [] }, prepared, new AbortController().signal),
  );
  const [api] = rebuild.levels;
  expect([api?.answer, api?.note.includes("load 70 on 2 cores")]).toEqual([
    expected,
    expected === "unknown",
  ]);
});

test("overload excuses only a delay that it can explain", () => {
  const slow = { ...goodRebuild(), overload: { load: 20, cores: 2 } };
  const fails = (limitMs: number) => findRebuildProblem({ ...slow, limitMs })?.isFailure;
  expect([70_000, 60_000, 1000].map(fails)).toEqual([undefined, false, true]);
});

test("a rebuild that was stored before settings were compared still passes", () => {
  const { version: _version, levels, ...rest } = goodRebuild();
  expect(
    findRebuildProblem({ ...rest, levels: levels.filter(({ level }) => level !== "settings") }),
  ).toBeNull();
});
