import { expect, test } from "vitest";
import type { RawKube } from "../../core/kube/api-signs.ts";
import { findExperimental } from "./experimental.ts";

const LINUX = { platform: "linux", arch: "x64", kernel: "6.1.0-18-amd64" };
const { signal } = new AbortController();
const find = (kube: RawKube | null, machine = LINUX): Promise<readonly string[]> =>
  findExperimental([{ name: "patroni" }], { type: "cluster", kube }, signal, machine);

test.each([
  ["v1.34.1-eks-113cf36", ["drills on EKS"]],
  ["v1.34.1+rke2r1", ["drills on RKE2"]],
  ["v1.35.1+k3s1", []],
  ["v1.34.4", []],
])("a cluster of %s gives %j", async (gitVersion, expected) => {
  const body = JSON.stringify({ gitVersion });
  expect(await find({ raw: async () => ({ status: 200, body }) })).toEqual(expected);
});

test.each([
  [{ platform: "darwin", arch: "arm64" }, ["Firedrill on macOS", "Firedrill on arm64"]],
  [{ kernel: "5.15.167.4-microsoft-standard-WSL2" }, ["Firedrill on WSL"]],
])("a runner with %j gives %j", async (machine, expected) => {
  expect(await find(null, { ...LINUX, ...machine })).toEqual(expected);
});

test("an API that doesn't answer fails no plan", async () => {
  expect(await find({ raw: () => Promise.reject(new Error("refused")) })).toEqual([]);
});
