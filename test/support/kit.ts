// A copy of kubeadm's /etc/kubernetes, limited to its eight key files.
import { generateKeyPairSync } from "node:crypto";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createPki } from "../../src/targets/local/pki.ts";

export interface TestKit {
  readonly dir: string;
  readonly file: (name: string) => string;
  readonly read: (name: string) => string;
}

export async function makeKit(dir: string): Promise<TestKit> {
  const file = (name: string): string => join(dir, "pki", name);
  await createPki(file(""), []);
  await createPki(file("etcd"), []);
  const proxy = await createPki(join(dir, "proxy"), []);
  copyFileSync(proxy.caFile, file("front-proxy-ca.crt"));
  copyFileSync(proxy.caKeyFile, file("front-proxy-ca.key"));
  const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 1024 });
  writeFileSync(file("sa.pub"), publicKey.export({ type: "spki", format: "pem" }));
  writeFileSync(file("sa.key"), privateKey.export({ type: "pkcs1", format: "pem" }));
  return { dir, file, read: (name) => readFileSync(file(name), "utf8") };
}
