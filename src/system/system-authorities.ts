import { readFileSync } from "node:fs";

/** Where distributions keep them; Go's list (crypto/x509/root_linux.go). */
const BUNDLES = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
  "/etc/ssl/cert.pem",
];

/** The authorities that this machine trusts, as kubectl does; a company's own are among them. Null: Node's own list has to do. */
export function systemAuthorities(): Buffer | null {
  for (const file of BUNDLES) {
    try {
      return readFileSync(file);
    } catch {
      // The next distribution's.
    }
  }
  return null;
}
