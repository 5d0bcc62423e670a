// Reading, copying and rotating the certificates of a k3s or RKE2 server. A restore rewrites them, the credentials and the token from the snapshot, and a
// server refuses to start on files that its datastore does not know. So a copy holds all three.

import { needsNothing } from "../../../operations/op-table.ts";
import { printArgv } from "../../../system/exec.ts";
import { say } from "../../../text/say.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { needsPrograms } from "../../access/node-needs.ts";
import { commandOn, runScript } from "../../access/run-script.ts";
import type { CertificateProcedures } from "../layout.ts";
import { PKI_ASIDES, pkiAside } from "../own-paths.ts";
import { COPY_PKI, DISCARD_PKI, RESTORE_PKI } from "../pki-copies.ts";
import type { Flavour } from "./flavour.ts";

const SCRIPT_MS = 60_000;

/**
 * Each takes the folder `server` and the copy. Rotating and restoring leave backups there, `tls-TIME` with keys and `db/etcd-old-TIME`. `sweep` removes the
 * former if they are newer than the copy, and the latter if they hold no data.
 */
export const PKI_FUNCTIONS: string = `${COPY_PKI}${RESTORE_PKI}${DISCARD_PKI}
copy_pki_files() { cp -a "$1/tls" "$1/cred" "$1/token" "$2/"; }
sweep() {
  [ -d "$2" ] || return 0
  fd_copied=$(stat -c %Z "$2/token") || return 1
  for fd_each in "$1"/tls-[0-9]* "$1"/db/etcd-old-[0-9]*; do
    [ -d "$fd_each" ] && [ ! -e "$fd_each/member" ] && [ "\${fd_each##*-}" -ge "$fd_copied" ] 2>/dev/null || continue
    rm -rf "$fd_each" || return 1
  done
}
put_back() { sweep "$1" "$2" && restore_pki "$1" "$2"; }
throw_away() { sweep "$1" "$2" && discard_pki "$1" "$2"; }`;

/**
 * $1 the program, $2 its data folder. The supervisor's certificate is left out: all servers share it through a Secret and renew it themselves, so no
 * node could put the old one back.
 */
const ROTATE = `"$1" certificate rotate --data-dir "$2" >&2 && rm -f "$2/server/tls/dynamic-cert-regenerate"`;

/** $1 the data folder, $2 the name of the API server's certificate. Those that kubeadm has too go by its names, which drills and checks know. */
export const READ_CERTIFICATES = `
tls=$1/server/tls
only() { sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p'; }
show() { [ -r "$2" ] && echo "== $1 $2" && only < "$2"; }
for f in "$tls"/*.crt "$tls"/*/*.crt; do
  name=\${f#"$tls/"}
  case $name in
  *.nochain.crt|temporary-certs/*) continue ;;
  serving-kube-apiserver.crt) name=$2 ;;
  client-kube-apiserver.crt) name=apiserver-kubelet-client ;;
  client-auth-proxy.crt) name=front-proxy-client ;;
  etcd/server-client.crt) name=etcd-server ;;
  etcd/peer-server-client.crt) name=etcd-peer ;;
  etcd/client.crt) name=apiserver-etcd-client ;;
  etcd/*) name=etcd-\${name#*/} ;;
  esac
  name=\${name##*/}
  show "\${name%.crt}" "$f"
done
if [ -r "$tls/dynamic-cert.json" ]; then
  echo "== supervisor $tls/dynamic-cert.json"
  sed -n 's/.*"tls.crt": *"\\([^"]*\\)".*/\\1/p' "$tls/dynamic-cert.json" | base64 -d | only
fi
show kubelet-client "$1/agent/client-kubelet.crt"
show kubelet-server "$1/agent/serving-kubelet.crt"
exit 0
`;

/** For a dead-man. */
export function bringBackPki({ dataDir }: Flavour): string {
  return `${PKI_FUNCTIONS}\nbring_back_pki() { put_back ${dataDir}/server "${PKI_ASIDES}/$1"; }`;
}

export function certificateProcedures({ program, dataDir, serverUnit, apiServerCertificate }: Flavour): CertificateProcedures {
  const server = `${dataDir}/server`;
  const rotate = [program, "certificate", "rotate", "--data-dir", dataDir];
  const call = (machine: NodeMachine, name: string, tag: string, signal: AbortSignal): Promise<string> => {
    const options = { timeoutMs: SCRIPT_MS, what: say`copying certificates` };
    return runScript(machine, `umask 077\n${PKI_FUNCTIONS}\n"$@"`, [name, server, pkiAside(tag)], options, signal);
  };
  const copyOf = (tag: string): string => printArgv([pkiAside(tag)]);
  return {
    read: (machine, signal) => {
      const options = { timeoutMs: SCRIPT_MS, what: say`reading certificates` };
      return runScript(machine, READ_CERTIFICATES, [dataDir, apiServerCertificate], options, signal);
    },
    staleHint: say`restart ${serverUnit}; its certificates are in ${`${server}/tls`}`,
    copyAside: {
      perform: ({ tag }, machine, signal) => call(machine, "copy_pki", tag, signal),
      describe: ({ tag }, machine) => commandOn(machine, `cp -a ${server}/tls ${server}/cred ${server}/token ${copyOf(tag)}`),
      needs: needsNothing,
    },
    renew: {
      perform: async (_op, machine, signal) => {
        await runScript(machine, ROTATE, [program, dataDir], { timeoutMs: SCRIPT_MS, what: say`rotating certificates` }, signal);
        return { argv: rotate };
      },
      describe: (_op, machine) => commandOn(machine, `${rotate.join(" ")} (but for the supervisor's, which all servers share)`),
      needs: (_op, machine) => [needsPrograms(machine, [program], say`renew certificates`)],
    },
    bringBack: {
      perform: ({ tag }, machine, signal) => call(machine, "put_back", tag, signal),
      describe: ({ tag }, machine) =>
        commandOn(machine, `cp -a ${copyOf(tag)}/. ${server} (only what differs), then rm -rf ${copyOf(tag)}`),
      needs: (_op, machine) => [needsPrograms(machine, ["cmp", "find"], say`put old certificates back`)],
    },
    discardAside: {
      perform: ({ tag }, machine, signal) => call(machine, "throw_away", tag, signal),
      describe: ({ tag }, machine) => commandOn(machine, `rm -rf ${copyOf(tag)}`),
      needs: needsNothing,
    },
  };
}
