/**
 * Environment for etcdctl and etcdutl: nothing of the user's own cluster. etcdctl reads every global flag from a variable ETCDCTL_… as well, a flag more
 * with every other release, and refuses to run when a flag and its variable are both set. Without ETCDCTL_API 3.4 speaks v3, and 3.5 does not complain.
 */
export function etcdToolEnv(): Readonly<Record<string, undefined>> {
  const theirs = Object.keys(process.env).filter((name) => name.startsWith("ETCDCTL_"));
  return Object.fromEntries(theirs.map((name) => [name, undefined]));
}

/** Our own environment with these variables added, for a program that its caller spawns. */
export function inheritedEnv(added: Readonly<Record<string, string | undefined>>): Readonly<Record<string, string | undefined>> {
  return { ...process.env, ...added };
}

/** The proxy for https and what goes past it, from the variables that programs in Go read, in their order (golang.org/x/net/http/httpproxy). */
export function proxyVariables(): { readonly https: string; readonly except: string } {
  const first = (...names: readonly string[]): string => names.map((name) => process.env[name] ?? "").find((value) => value !== "") ?? "";
  return { https: first("HTTPS_PROXY", "https_proxy"), except: first("NO_PROXY", "no_proxy") };
}

/** Files of certificate authorities that the user told OpenSSL or Node to trust. */
export function authorityFiles(): readonly string[] {
  return ["SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS"].flatMap((name) => process.env[name] || []);
}
