// Reads the certificate that a server presents, closing right after the handshake.
import { X509Certificate } from "node:crypto";
import { connect } from "node:tls";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { orUnknown } from "../../../util/attempt.ts";

const HANDSHAKE_MS = 2000;

export interface ServedCertificate {
  readonly serial: string;
  readonly notAfter: string;
}

/**
 * The certificate on a node's port, fetched from here or, if unreachable, from the node itself.
 * Null without a response.
 */
export async function fetchServedCertificate(
  machine: NodeMachine,
  port: number,
  signal: AbortSignal,
): Promise<ServedCertificate | null> {
  const direct = await fetchFromHere(machine, port, signal);
  if (direct !== "unreachable") return direct;
  const certificate = await fetchFromNode(machine, `${machine.address}:${port}`, signal);
  return certificate && summarize(certificate);
}

/** The certificate that a node gets from HOST:PORT. Null without a response, or without openssl. */
export async function fetchFromNode(
  machine: NodeMachine,
  address: string,
  signal: AbortSignal,
): Promise<X509Certificate | null> {
  const argv = ["openssl", "s_client", "-connect", address];
  const asked = await orUnknown(
    machine.access.exec(argv, { input: "", timeoutMs: HANDSHAKE_MS * 2 }, signal),
  );
  signal.throwIfAborted();
  const pem = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/.exec(
    asked?.stdout ?? "",
  )?.[0];
  return pem === undefined ? null : new X509Certificate(pem);
}

async function fetchFromHere(
  { address, relayed }: NodeMachine,
  port: number,
  signal: AbortSignal,
): ReturnType<typeof handshake> {
  if (relayed === undefined) return handshake(address, port, signal);
  // Here, the node's address may be another machine's.
  const local = relayed[`${address}:${port}`];
  return local === undefined ? "unreachable" : handshake("127.0.0.1", local, signal);
}

/**
 * Null if nothing listens or no certificate is presented; "unreachable" if there is no route from
 * here.
 */
async function handshake(
  host: string,
  port: number,
  signal: AbortSignal,
): Promise<ServedCertificate | null | "unreachable"> {
  signal.throwIfAborted();
  return new Promise((resolve) => {
    // No verification is needed: nothing is sent or trusted, and only the certificate is read.
    const socket = connect({ host, port, rejectUnauthorized: false, timeout: HANDSHAKE_MS });
    const end = (found: ServedCertificate | null | "unreachable"): void => {
      socket.destroy();
      signal.removeEventListener("abort", aborted);
      resolve(found);
    };
    const aborted = (): void => end(null);
    signal.addEventListener("abort", aborted, { once: true });
    const refused = new Set(["ECONNREFUSED", "ECONNRESET"]);
    socket.once("secureConnect", () => {
      const certificate = socket.getPeerX509Certificate();
      end(certificate === undefined ? null : summarize(certificate));
    });
    socket.once("timeout", () => end("unreachable"));
    socket.once("close", () => end(null));
    socket.once("error", (error: NodeJS.ErrnoException) =>
      end(refused.has(error.code ?? "") ? null : "unreachable"),
    );
  });
}

function summarize(certificate: X509Certificate): ServedCertificate {
  return { serial: certificate.serialNumber, notAfter: validUntil(certificate) };
}

/** End of a certificate's validity in RFC 3339. */
export function validUntil(certificate: X509Certificate): string {
  return new Date(certificate.validTo).toISOString();
}
