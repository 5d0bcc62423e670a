import { sign } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { makeKit, type TestKit } from "../../../test/support/kit.ts";
import { reports } from "../../../test/support/message-values.ts";
import { checkKit, type KitLocks } from "./kit.ts";

const dir = mkdtempSync(join(tmpdir(), "fd-kit-"));
let own: TestKit;
let other: TestKit;
let locks: Extract<KitLocks, { kind: "kubeadm" }>;
beforeAll(async () => {
  [own, other] = await Promise.all([makeKit(join(dir, "own")), makeKit(join(dir, "other"))]);
  const token = `head.claims.${sign("sha256", Buffer.from("head.claims"), own.read("sa.key")).toString("base64url")}`;
  locks = {
    kind: "kubeadm",
    clusterCa: own.read("ca.crt"),
    frontProxyCa: own.read("front-proxy-ca.crt"),
    tokens: [token],
    hasExternalEtcd: false,
  };
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

async function check(kit: string, against: KitLocks = locks): Promise<readonly string[]> {
  return (await checkKit(kit, against)).map(({ answer, note }) => `${answer}: ${note}`);
}

/** A backup of a machine's root folder, with these files from another cluster. */
function copyWith(...foreign: readonly string[]): { readonly root: string; readonly pki: string } {
  const root = mkdtempSync(join(dir, "root-"));
  const pki = join(root, "etc/kubernetes/pki");
  cpSync(own.file(""), pki, { recursive: true });
  for (const name of foreign) cpSync(other.file(name), join(pki, name));
  return { root, pki };
}

test("the cluster's own keys fit, and keys that the snapshot can't verify are named", async () => {
  for (const kit of [own.dir, own.file(""), copyWith().root])
    expect(await check(kit)).toEqual([
      reports(
        "yes:",
        "ca.crt, ca.key, front-proxy-ca.crt, front-proxy-ca.key, sa.pub, sa.key match",
      ),
      expect.stringMatching(/^warning: .* etcd\/ca.crt, etcd\/ca.key /),
    ]);
  expect((await check(own.dir, { ...locks, tokens: [] })).at(-1)).toMatch(
    /^warning: .*sa.pub, sa.key/,
  );
});

test.each([
  [["ca.crt", "ca.key"], "ca.crt and ca.key don't belong"],
  [
    ["front-proxy-ca.crt", "front-proxy-ca.key"],
    "front-proxy-ca.crt and front-proxy-ca.key don't belong",
  ],
  [["sa.pub", "sa.key"], "sa.pub and sa.key don't belong"],
  [["ca.key"], "ca.key does not match ca.crt"],
  [["etcd/ca.key"], "etcd/ca.key does not match etcd/ca.crt"],
])("%j of another cluster is refused by name", async (foreign, note) => {
  expect((await check(copyWith(...foreign).root))[0]).toContain(`no: the kit's ${note}`);
});

test("a missing or truncated file is named but not quoted, and an external etcd's keys are not required", async () => {
  const { root, pki } = copyWith();
  rmSync(join(pki, "etcd"), { recursive: true });
  expect((await check(root, { ...locks, hasExternalEtcd: true })).join()).not.toContain("no: ");
  writeFileSync(join(pki, "sa.key"), own.read("sa.key").slice(0, 300));
  expect((await check(root))[0]).toEqual(
    reports("no:", root, "lacks etcd/ca.crt, etcd/ca.key;", "sa.key", "damaged"),
  );
});

test.each([
  ["K10abc123::server:hunter2\n", "yes"],
  ["\uFEFFhunter2\r\n", "yes"],
  ["K10abc123::server:hunter3\n", "no"],
  ["", "no"],
])("the k3s token %j: %s", async (token, answer) => {
  const kit = mkdtempSync(join(dir, "k3s-"));
  const k3s = { kind: "k3s", bootstrapKeys: ["/bootstrap/f52fbd32b2b3"] } as const;
  expect(await check(kit, k3s)).toEqual([`no: the kit "${kit}" lacks server/token`]);
  mkdirSync(join(kit, "server"));
  writeFileSync(join(kit, "server/token"), token);
  for (const path of [kit, join(kit, "server"), join(kit, "server/token")]) {
    const [result] = await check(path, k3s);
    expect(result).toMatch(new RegExp(`^${answer}: the token in`));
    expect(result).not.toContain("hunter");
  }
});
