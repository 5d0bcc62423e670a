// Detects kind settings that keep a cluster from ever becoming ready. kind itself waits for minutes
// and doesn't name the cause.
import { createError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";

/** Docs of the two settings: https://kind.sigs.k8s.io/docs/user/configuration/#networking */
const OWN_NETWORK: readonly { readonly setting: RegExp; readonly named: string }[] = [
  { setting: /\bdisableDefaultCNI["']?\s*:\s*["']?true\b/i, named: "disableDefaultCNI: true" },
  { setting: /\bkubeProxyMode["']?\s*:\s*["']?none\b/i, named: "kubeProxyMode: none" },
];
const IPV6 = /\bipFamily["']?\s*:\s*["']?ipv6\b/i;

/**
 * The setting that leaves networking to the user; null if kind provides it. Throws USAGE for
 * unsupported configurations, including such a setting where nothing would install a plugin.
 */
export function networkToInstall(config: string, needsDefault: boolean): string | null {
  const text = config.replaceAll(/(?:^|\s)#.*$/gm, "");
  if (IPV6.test(text)) {
    throw createError(
      "USAGE",
      say`the kind configuration has "ipFamily: ipv6", but Firedrill reaches nodes by IPv4`,
      say`use ipFamily: ipv4 or dual`,
    );
  }
  const found = OWN_NETWORK.filter(({ setting }) => setting.test(text)).map(({ named }) => named);
  if (found.length === 0) return null;
  const setting = found.join(", ");
  if (!needsDefault) return setting;
  throw createError(
    "USAGE",
    say`the kind configuration has "${setting}", so the nodes of this disposable cluster would never be ready`,
    say`install your network plugin (CNI) with a first --deploy, or remove the setting from the kind configuration`,
  );
}
