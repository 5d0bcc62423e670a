// Generates and parses signing keys. They are ECDSA P-256, which both openssl and cosign verify.
// Ed25519 is rejected because cosign cannot verify it with default settings.
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  sign,
  verify,
} from "node:crypto";
import { createError, FiredrillError } from "../core/errors.ts";
import { say } from "../text/say.ts";
import { sha256 } from "../util/digest.ts";
import { pastedValue } from "../util/files/decode-text.ts";

/** Signs with a private key without exposing it. */
export interface Signer {
  /** SHA-256 of the public key's SPKI DER, 64 lower-case hex digits. */
  readonly keyId: string;
  /** SPKI PEM. */
  readonly publicPem: string;
  /** ECDSA with SHA-256, DER. Not deterministic. */
  readonly sign: (bytes: Uint8Array) => Buffer;
}

export interface PublicKey {
  readonly keyId: string;
  readonly pem: string;
  readonly verify: (bytes: Uint8Array, signature: Uint8Array) => boolean;
}

export interface NewKey {
  /** PKCS#8 PEM; encrypted when a passphrase was given. */
  readonly privatePem: string;
  readonly publicPem: string;
  readonly keyId: string;
}

/**
 * Generates a P-256 key. A passphrase encrypts its PKCS#8 (PBES2, AES-256-CBC) in a form that
 * openssl reads.
 */
export function generateKey(pasted: string | undefined): NewKey {
  const passphrase = pasted === undefined ? undefined : pastedValue(pasted) || pasted;
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const encryption = passphrase === undefined ? {} : { cipher: "aes-256-cbc", passphrase };
  return {
    privatePem: privateKey.export({ type: "pkcs8", format: "pem", ...encryption }),
    publicPem: exportPem(publicKey),
    keyId: computeKeyId(publicKey),
  };
}

/**
 * Reads a private key from PEM (PKCS#8, encrypted or not, or SEC1). `where` names the source in
 * messages. Throws KEY_UNUSABLE; messages never include key material or parser output.
 */
export function parseSigner(pem: string, where: string, passphrase: string | undefined): Signer {
  let key: KeyObject;
  try {
    key = openPrivateKey(pem, passphrase);
  } catch {
    throw privateKeyError(where, pem.includes("ENCRYPTED"), passphrase !== undefined);
  }
  requireP256(key, where);
  const publicKey = createPublicKey(key);
  return {
    keyId: computeKeyId(publicKey),
    publicPem: exportPem(publicKey),
    sign: (bytes) => sign("sha256", bytes, key),
  };
}

/**
 * Tries the passphrase untrimmed first, because an earlier release encrypted keys with a pasted
 * newline included.
 */
function openPrivateKey(pem: string, passphrase: string | undefined): KeyObject {
  if (passphrase === undefined) return createPrivateKey({ key: pem, format: "pem" });
  try {
    return createPrivateKey({ key: pem, format: "pem", passphrase });
  } catch {
    return createPrivateKey({ key: pem, format: "pem", passphrase: pastedValue(passphrase) });
  }
}

/**
 * Reads a public key from SPKI PEM. Throws KEY_UNUSABLE, also for a private key, which a verifier
 * should never hold.
 */
export function parsePublicKey(pem: string, where: string): PublicKey {
  if (/-----BEGIN [A-Z ]*PRIVATE KEY-----/.test(pem))
    throw createError(
      "KEY_UNUSABLE",
      say`${where} is a private key, but verification needs the public key`,
      say`print the public key with: firedrill keys show FILE`,
    );
  let key: KeyObject;
  try {
    key = createPublicKey({ key: pem, format: "pem" });
  } catch {
    throw createError(
      "KEY_UNUSABLE",
      say`${where} is not a public key in PEM format`,
      say`use a file that starts with -----BEGIN PUBLIC KEY-----`,
    );
  }
  requireP256(key, where);
  return {
    keyId: computeKeyId(key),
    pem: exportPem(key),
    verify: (bytes, signature) => verify("sha256", bytes, key, signature),
  };
}

function privateKeyError(
  where: string,
  encrypted: boolean,
  withPassphrase: boolean,
): FiredrillError {
  if (encrypted && !withPassphrase)
    return createError(
      "KEY_UNUSABLE",
      say`the key ${where} is encrypted, and no passphrase was given`,
      say`set FIREDRILL_KEY_PASSPHRASE`,
    );
  if (encrypted)
    return createError(
      "KEY_UNUSABLE",
      say`wrong passphrase for the key ${where}`,
      say`check FIREDRILL_KEY_PASSPHRASE`,
    );
  return createError(
    "KEY_UNUSABLE",
    say`the key ${where} is not a private key in PEM format`,
    say`create a key with: firedrill keys init`,
  );
}

function requireP256(key: KeyObject, where: string): void {
  const { asymmetricKeyType: type, asymmetricKeyDetails: details } = key;
  if (type === "ec" && details?.namedCurve === "prime256v1") return;
  throw createError(
    "KEY_UNUSABLE",
    say`the key ${where} is ${details?.namedCurve ?? type ?? say`of an unknown kind`}, but only P-256 is supported`,
    say`create a key with: firedrill keys init`,
  );
}

function computeKeyId(key: KeyObject): string {
  return sha256(key.export({ type: "spki", format: "der" }));
}

function exportPem(key: KeyObject): string {
  return key.export({ type: "spki", format: "pem" });
}
