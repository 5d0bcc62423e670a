import { readFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type OneEtcd, startOneEtcd, toolsOnPath } from "../../../../../test/support/one-etcd.ts";
import { backupFor } from "../../../../operations/etcd/backup-unpack.ts";
import { messageText } from "../../../../text/say.ts";
import { backupHeadline } from "../../core/headline.ts";
import { judgeBackup } from "../../core/verdict.ts";
import { type RehearseOp, rehearseBackup } from "./backup.ts";
import { judgeSpace, tryApiWrite } from "./snapshot-space.ts";

const { signal } = new AbortController();
const GIB = 1024 ** 3;

/** etcdctl can only clear alarms. */
const raise =
  (alarm: string) =>
  async ({ connection: { members, tls } }: OneEtcd) => {
    const [ca, cert, key] = [tls?.caFile, tls?.certFile, tls?.keyFile].map((file = "") =>
      readFileSync(file),
    );
    const url = `${members[0]?.clientUrl}/v3/maintenance/alarm`;
    const status = await new Promise((resolve, reject) => {
      request(url, { method: "POST", ca, cert, key, agent: false }, (reply) =>
        resolve(reply.resume().statusCode),
      )
        .on("error", reject)
        .end(JSON.stringify({ action: "ACTIVATE", memberID: "1", alarm }));
    });
    expect(status).toBe(200);
  };

function recordSmallQuota(etcd: OneEtcd) {
  const pod = {
    metadata: { labels: { component: "etcd" } },
    spec: { containers: [{ command: ["etcd", "--quota-backend-bytes=4096"] }] },
  };
  return etcd.ctl("put", "/registry/pods/kube-system/etcd-a", JSON.stringify(pod));
}

test.each<[string, (etcd: OneEtcd) => Promise<unknown>, RegExp, RegExp]>([
  ["nothing", async () => null, /^The backup restores, with 1 key\./, /^(?!.*Warning)/],
  ["NOSPACE", raise("NOSPACE"), /^The restored copy rejects writes.*NOSPACE/, /Warning.*NOSPACE/],
  ["CORRUPT", raise("CORRUPT"), /not intact.*CORRUPT/, /not intact/],
  ["a small quota", recordSmallQuota, /rejects writes.*quota of 4 KiB/, /Warning.*quota/],
])("a snapshot with %s in its way", async (_name, prepare, plain, ignored) => {
  const tools = await toolsOnPath();
  await using etcd = await startOneEtcd(tools);
  await etcd.ctl("put", "/app/a", "1");
  await prepare(etcd);
  const from = join(etcd.dir, "nightly.db");
  await etcd.ctl("snapshot", "save", from);
  const op: RehearseOp = {
    op: "backup.rehearse",
    tag: "fd-a-1",
    from,
    apiServer: false,
    encryptionConfig: null,
    compareWith: null,
  };
  const kubeTools = () => Promise.reject(new Error("no API server is asked for"));
  const context = { tools, kubeTools, env: {}, scratchDir: join(etcd.dir, "copy") };
  const { inspection } = await rehearseBackup(op, context, signal);
  const demands = { subject: "", maxAgeMs: null, hasKit: false, earlier: null };
  const headline = (...ignore: string[]) =>
    messageText(backupHeadline(judgeBackup(inspection, { ...demands, ignore })));
  expect(headline()).toMatch(plain);
  expect(headline("read-only")).toMatch(ignored);
});

test.each(["NOSPACE", "CORRUPT"])("a snapshot with %s is not restored in place", async (alarm) => {
  await using etcd = await startOneEtcd(await toolsOnPath());
  const check = async (name: string) => {
    await etcd.ctl("snapshot", "save", join(etcd.dir, name));
    return await backupFor({ own: null, apiServers: [] }, etcd.dir, join(etcd.dir, name), signal);
  };
  await raise(alarm)(etcd);
  await expect(check("raised.db")).rejects.toThrow(`holds etcd's ${alarm} alarm`);
  await etcd.ctl("alarm", "disarm");
  expect(await check("cleared.db")).toMatchObject({ packing: null });
});

test.each([
  [{ quotaBytes: null }, "warning"],
  [{ quotaBytes: 8 * GIB }, "yes"],
  [{ quotaBytes: 3.1 * GIB }, "warning"],
  [{ quotaBytes: 2 * GIB }, "no"],
  [{ quotaBytes: 8 * GIB, hasAlarm: true }, "no"],
])("a database of 3 GiB with %j is a %s", (space, answer) => {
  expect(judgeSpace({ sizeBytes: 3 * GIB, hasAlarm: false, ...space })).toMatchObject({ answer });
});

test.each([
  [201, "", "yes"],
  [500, "etcdserver: request timed out", "unknown"],
  [422, "ValidatingAdmissionPolicy 'owners' denied request", "warning"],
])("an API server that answers a write with %i %s is a %s", async (status, message, answer) => {
  const raw = async () => ({ status, body: JSON.stringify({ kind: "Status", message }) });
  expect(await tryApiWrite({ raw }, signal)).toMatchObject({ answer });
});
