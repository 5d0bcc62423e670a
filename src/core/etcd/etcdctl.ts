import type { Connection } from "../target/target.ts";

/** etcdctl's settings for these certificates, named as its variables are behind `prefix`. */
export function etcdctlTls(tls: Connection["tls"], prefix = ""): Readonly<Record<string, string>> {
  const files = Object.entries({ CACERT: tls?.caFile, CERT: tls?.certFile, KEY: tls?.keyFile });
  return Object.fromEntries(files.flatMap(([name, file]) => (file === undefined ? [] : [[`${prefix}${name}`, file]])));
}
