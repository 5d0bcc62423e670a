import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { memoryTarget } from "../../../../test/support/memory-target.ts";
import { buildKubeconfig } from "../../../clients/kube/kubeconfig-text.ts";
import type { Target } from "../../../core/target/target.ts";
import { openSites } from "./open.ts";

const home = mkdtempSync(join(tmpdir(), "firedrill-test-"));
afterAll(() => rmSync(home, { recursive: true }));

const open = (a: Partial<Target>, b: Partial<Target>) =>
  openSites(
    home,
    "both",
    Object.entries({ a, b }).map(([site, own]) => ({
      site,
      open: async () => ({ ...memoryTarget(), fingerprint: site, ...own }),
    })),
  );

test("a switch gets no login for the lost site, and its attempt is recorded", async () => {
  const site = (name: string): Partial<Target> => {
    const kubeconfig = join(home, name);
    writeFileSync(
      kubeconfig,
      buildKubeconfig({ server: `https://${name}.test` }, { tokenFile: `${name}.token` }),
    );
    return {
      connection: () => ({
        members: [],
        tls: null,
        kube: { kubeconfig, context: null, servers: [], front: "" },
      }),
    };
  };
  await using both = await open(site("eu"), site("us"));
  const access = both.sites?.forSwitch(memoryTarget(), "b", ["a"]);
  const text = readFileSync(access?.target.connection().kube?.kubeconfig ?? "", "utf8");
  const { users, contexts } = JSON.parse(text);
  expect(text).not.toContain("eu.t");
  expect([contexts.length, users[1].user, access?.listUsed()]).toEqual([
    2,
    { tokenFile: join(home, "us.token") },
    [],
  ]);
  expect([spawnSync("sh", users[0].user.exec.args).status, access?.listUsed()]).toEqual([1, ["a"]]);
});
