// Rebuilds a certificate with past dates. This can't be done on the node, because openssl accepts
// custom dates only from 3.4. The CA key stays on the node and signs what is assembled here.
import { X509Certificate } from "node:crypto";
import { createError } from "../../../../core/errors.ts";
import { say } from "../../../../text/say.ts";

const SEQUENCE = 0x30;
const INTEGER = 0x02;
const BIT_STRING = 0x03;
const UTC_TIME = 0x17;
const VERSION = 0xa0;

/** DER-encoded signature algorithms of RFC 3279, 4055 and 5758, mapped to openssl digest names. */
const DIGESTS: Readonly<Record<string, string>> = {
  "2a864886f70d01010b": "sha256",
  "2a864886f70d01010c": "sha384",
  "2a864886f70d01010d": "sha512",
  "2a8648ce3d040302": "sha256",
  "2a8648ce3d040303": "sha384",
  "2a8648ce3d040304": "sha512",
};

export interface Unsigned {
  /** The bytes for the CA to sign. */
  readonly body: Buffer;
  /** e.g. "sha256". */
  readonly digest: string;
  /** Attaches the signature. */
  readonly signed: (signature: Buffer) => X509Certificate;
}

/**
 * The same names, key and extensions, with these dates (before 2050) and another serial number in
 * hex.
 */
export function withDates(
  certificate: X509Certificate,
  serial: string,
  from: Date,
  to: Date,
): Unsigned {
  const [body, algorithm] = children(certificate.raw);
  const parts = body === undefined ? [] : children(body);
  const digest =
    DIGESTS[
      children(algorithm ?? Buffer.alloc(2))[0]
        ?.subarray(2)
        .toString("hex") ?? ""
    ];
  if (algorithm === undefined || digest === undefined) {
    throw createError(
      "TOOL_FAILED",
      say`the certificate "${certificate.subject}" uses an unsupported signature algorithm`,
      say`renew the certificate with "kubeadm certs renew", which signs with RSA or ECDSA and SHA-2`,
    );
  }
  const first = parts[0]?.[0] === VERSION ? 1 : 0;
  // In this order (RFC 5280): serial number, algorithm, issuer, validity.
  parts[first] = element(INTEGER, Buffer.from(serial, "hex"));
  parts[first + 3] = element(SEQUENCE, Buffer.concat([from, to].map(time)));
  const changed = element(SEQUENCE, Buffer.concat(parts));
  return {
    body: changed,
    digest,
    signed: (signature) => {
      const bits = element(BIT_STRING, Buffer.concat([Buffer.of(0), signature]));
      return new X509Certificate(element(SEQUENCE, Buffer.concat([changed, algorithm, bits])));
    },
  };
}

/** The children of a DER element, each including its tag and length. */
function children(parent: Buffer): Buffer[] {
  const found: Buffer[] = [];
  for (let at = contentRange(parent, 0).start; at < parent.length;) {
    const { end } = contentRange(parent, at);
    found.push(parent.subarray(at, end));
    at = end;
  }
  return found;
}

function contentRange(bytes: Buffer, at: number): { readonly start: number; readonly end: number } {
  const short = bytes[at + 1] ?? 0;
  if (short < 0x80) return { start: at + 2, end: at + 2 + short };
  const start = at + 2 + (short - 0x80);
  return { start, end: start + bytes.readUIntBE(at + 2, short - 0x80) };
}

function element(tag: number, content: Buffer): Buffer {
  if (content.length < 0x80) return Buffer.concat([Buffer.of(tag, content.length), content]);
  const hex = content.length.toString(16);
  const length = Buffer.from(hex.padStart(hex.length + (hex.length % 2), "0"), "hex");
  return Buffer.concat([Buffer.of(tag, 0x80 + length.length), length, content]);
}

function time(date: Date): Buffer {
  return element(
    UTC_TIME,
    Buffer.from(`${date.toISOString().replaceAll(/[-:T]/g, "").slice(2, 14)}Z`),
  );
}
