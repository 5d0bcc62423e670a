import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { buildKubeconfig } from "../../clients/kube/kubeconfig-text.ts";
import type { Target } from "../../core/target/target.ts";
import { openSites } from "./open.ts";

const home = mkdtempSync(join(tmpdir(), "firedrill-test-"));
afterAll(() => rmSync(home, { recursive: true }));

const open = (a: Partial<Target>, b: Partial<Target>) =>
  openSites(
    home,
    "both",
    Object.entries({ a, b }).map(([site, own]) => ({ site, open: async () => ({ ...memoryTarget(), fingerprint: site, ...own }) })),
  );

test("the stricter environment, its approvers and a wrong identity apply to both", async () => {
  const approvers = { allowedSigners: "/signers", revokedKeys: null };
  await using both = await open(
    { environment: "staging", identity: { ok: false, detail: "other" } },
    { environment: "production", approvers, identity: { ok: true, detail: "" } },
  );
  expect(both).toMatchObject({ environment: "production", approvers, identity: { ok: false } });
  await expect(
    open({ environment: "production", approvers }, { environment: "production", approvers: { ...approvers, allowedSigners: "/others" } }),
  ).rejects.toThrow("different approvers");
  await expect(open({}, { fingerprint: "a" })).rejects.toThrow("the same cluster");
});

test.each([
  ["1", "2"],
  ["2", "1"],
])("leases are taken by fingerprint, and given back if the second is held (%s, %s)", async (a, b) => {
  const log: string[] = [];
  const site = (fingerprint: string) => {
    const claim = async () => {
      log.push(`take ${fingerprint}`);
      if (fingerprint === "2") throw new Error("held");
      return { detail: "", [Symbol.asyncDispose]: async () => void log.push(`give ${fingerprint}`) };
    };
    return { fingerprint, precautions: { claim } as never };
  };
  await using both = await open(site(a), site(b));
  await expect(both.precautions?.claim({} as never, new AbortController().signal)).rejects.toThrow("held");
  expect(log).toEqual(["take 1", "take 2", "give 1"]);
});

test("a switch gets no login for the lost site, and its attempt is recorded", async () => {
  const site = (name: string): Partial<Target> => {
    const kubeconfig = join(home, name);
    writeFileSync(kubeconfig, buildKubeconfig({ server: `https://${name}.test` }, { tokenFile: `${name}.token` }));
    return { connection: () => ({ members: [], tls: null, kube: { kubeconfig, context: null, servers: [], front: "" } }) };
  };
  await using both = await open(site("eu"), site("us"));
  const access = both.sites?.forSwitch(memoryTarget(), "b", ["a"]);
  const text = readFileSync(access?.target.connection().kube?.kubeconfig ?? "", "utf8");
  const { users, contexts } = JSON.parse(text);
  expect(text).not.toContain("eu.t");
  expect([contexts.length, users[1].user, access?.listUsed()]).toEqual([2, { tokenFile: join(home, "us.token") }, []]);
  expect([spawnSync("sh", users[0].user.exec.args).status, access?.listUsed()]).toEqual([1, ["a"]]);
});
