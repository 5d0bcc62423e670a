// Tests start etcd, etcdctl and etcdutl by name. If they are missing, this finds or fetches them
// once, as the product would.
import { homedir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { findEtcd } from "../../src/system/assets/etcd.ts";
import { findProgram } from "../../src/system/assets/etcd-probe.ts";
import { messageText } from "../../src/text/say.ts";

export default async function setup(): Promise<void> {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  const [etcd, etcdctl] = await Promise.all([
    findProgram(folders, "etcd"),
    findProgram(folders, "etcdctl"),
  ]);
  // If etcd is installed, use it: report missing companions instead of fetching another version.
  const lacksEtcdctl = etcd !== null && etcdctl === null;
  const tools = await findEtcd(
    {
      env: lacksEtcdctl ? { ...process.env, FIREDRILL_OFFLINE: "1" } : process.env,
      cacheDir: join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "firedrill"),
      isRoot: process.getuid?.() === 0,
      onProgress: (what) => console.log(messageText(what)),
    },
    AbortSignal.timeout(300_000),
  ).catch((error: unknown) => {
    if (!lacksEtcdctl) throw error;
    const fix =
      "install the etcdctl of the same release (Debian: etcd-client), or point FIREDRILL_ASSETS at a folder that has both";
    throw new Error(`the tests need etcdctl, and PATH has ${etcd} alone: ${fix}`, { cause: error });
  });
  process.env["PATH"] = `${process.env["PATH"] ?? ""}${delimiter}${dirname(tools.etcd)}`;
  for (const limit of tools.limits) console.log(`note: ${limit}`);
}
