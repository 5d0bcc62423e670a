// What certificates a node has, read without any key leaving it: the script prints certificates only.
import { X509Certificate } from "node:crypto";
import { errorOf } from "../../../core/recorded.ts";
import type { NodeCertificate } from "../../../core/target.ts";
import { say } from "../../../text/say.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { API_PORT, ETCD_CLIENT_PORT, ETCD_PEER_PORT, PKI } from "../../layouts/kubeadm/paths.ts";
import { KUBERNETES } from "../../layouts/kubeadm/pki-scripts.ts";
import { servedBy, validUntil } from "./certificates-served.ts";

const KUBELET = "/var/lib/kubelet";
const KUBELET_PORT = 10_250;

/** Which port presents which certificate. Controller manager and scheduler make one up at each start, which is none of kubeadm's. */
const PORTS: Readonly<Record<string, number>> = {
  apiserver: API_PORT,
  "etcd-server": ETCD_CLIENT_PORT,
  "etcd-peer": ETCD_PEER_PORT,
  "kubelet-server": KUBELET_PORT,
};

/**
 * Prints "== NAME FILE" and the certificates of each. $1 the pki folder, $2 the folder of kubeconfigs, $3 the kubelet's folder. The names are
 * those of `kubeadm certs check-expiration`. What a file holds besides certificates (the kubelet's holds its key) is cut away here, on the node.
 */
export const READ_CERTIFICATES = `
only() { sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p'; }
show() { [ -r "$2" ] && echo "== $1 $2" && only < "$2"; }
for f in "$1"/*.crt; do show "$(basename "$f" .crt)" "$f"; done
for f in "$1"/etcd/*.crt; do show "etcd-$(basename "$f" .crt)" "$f"; done
for f in "$2"/*.conf; do
  [ -r "$f" ] || continue
  data=$(sed -n 's/^ *client-certificate-data: *//p' "$f" | head -n 1)
  [ -n "$data" ] && echo "== $(basename "$f") $f" && echo "$data" | base64 -d | only
done
show kubelet-client "$3/pki/kubelet-client-current.pem"
if [ -r "$3/pki/kubelet-server-current.pem" ]; then show kubelet-server "$3/pki/kubelet-server-current.pem"
else show kubelet-server "$3/pki/kubelet.crt"; fi
exit 0
`;

/** One certificate on a node's disk. */
export type CertificateFile = Omit<NodeCertificate, "servedSerial" | "servedNotAfter">;

/** Every certificate that kubeadm or the kubelet keeps on a node, with what is presented at those that have a port. */
export async function readCertificates(machine: NodeMachine, signal: AbortSignal): Promise<readonly NodeCertificate[]> {
  const files = await readCertificateFiles(machine, signal);
  return Promise.all(
    files.map(async (file) => {
      const served = await servedAt(machine, file.name, signal);
      return { ...file, servedSerial: served?.serial ?? null, servedNotAfter: served?.notAfter ?? null };
    }),
  );
}

/** The same without asking any port. */
export async function readCertificateFiles(machine: NodeMachine, signal: AbortSignal): Promise<readonly CertificateFile[]> {
  const { access } = machine;
  const read = await access.script(READ_CERTIFICATES, [PKI, KUBERNETES, KUBELET], { timeoutMs: 10_000 }, signal);
  if (read.exitCode !== 0) {
    const said = read.stderr.trim().slice(-300);
    throw errorOf("TOOL_FAILED", say`the certificates of "${machine.name}" cannot be read: ${said}`, say`look at ${PKI} on the node`);
  }
  return parseCertificates(read.stdout);
}

/** What the port of a certificate presents now; null when it has none, or nobody answers there. */
export async function servedAt(
  machine: NodeMachine,
  name: string,
  signal: AbortSignal,
): Promise<{ readonly serial: string; readonly notAfter: string } | null> {
  const port = PORTS[name];
  return port === undefined ? null : servedBy(machine, port, signal);
}

/** What READ_CERTIFICATES printed. Of a file with several certificates the first counts: the others are its authorities. */
export function parseCertificates(text: string): readonly CertificateFile[] {
  return text
    .split(/^== /m)
    .slice(1)
    .flatMap((part) => {
      const [, name, file] = /^(\S+) (.+)$/m.exec(part) ?? [];
      const pem = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/.exec(part)?.[0];
      if (name === undefined || file === undefined || pem === undefined) return [];
      const certificate = parsed(pem, file);
      return [{ name, file, notAfter: validUntil(certificate), serial: certificate.serialNumber, authority: certificate.ca }];
    });
}

function parsed(pem: string, file: string): X509Certificate {
  try {
    return new X509Certificate(pem);
  } catch (error) {
    throw errorOf(
      "TOOL_FAILED",
      say`"${file}" on the node is not a valid certificate`,
      say`look at it with: openssl x509 -noout -text -in FILE`,
      error,
    );
  }
}

/** Whether the kubelet sees to its own certificates, in the words of the report's constants, from the text of its configuration. Both settings are off when it does not name them (kubelet.config.k8s.io/v1beta1). */
export function rotationOf(config: string): Readonly<Record<string, string>> {
  const on = (setting: string): boolean => new RegExp(`^${setting}:\\s*true\\s*$`, "m").test(config);
  return {
    "kubelet client certificate rotation": on("rotateCertificates") ? "on" : "off",
    "kubelet serving certificate": on("serverTLSBootstrap") ? "from the cluster's authority, rotated" : "self-signed, not rotated",
  };
}
