// Checks the attestation with Sigstore's own verifier, given only the file and the public key.
import { createPublicKey } from "node:crypto";
import { bundleFromJSON } from "@sigstore/bundle";
import { toSignedEntity, Verifier } from "@sigstore/verify";
import { expect, test } from "vitest";
import { generateKey } from "../../../src/evidence/keys.ts";
import { signedRun } from "../../support/signed-run.ts";

function verify(text: string, publicPem: string, hints: string[] = []): void {
  const publicKey = (hint: string) => {
    hints.push(hint);
    return { publicKey: createPublicKey(publicPem), validFor: () => true };
  };
  const trust = {
    certificateAuthorities: [],
    timestampAuthorities: [],
    tlogs: [],
    ctlogs: [],
    publicKey,
  };
  new Verifier(trust, { tlogThreshold: 0, ctlogThreshold: 0, timestampThreshold: 0 }).verify(
    toSignedEntity(bundleFromJSON(JSON.parse(text))),
  );
}

test("Sigstore's verifier accepts the bundle with our key, and rejects another key or payload", () => {
  using run = signedRun();
  const text = run.read("run.att.sigstore.json").toString("utf8");
  const hints: string[] = [];
  verify(text, run.signer.publicPem, hints);
  expect(hints).toEqual([run.signer.keyId]);
  expect(() => verify(text, generateKey(undefined).publicPem)).toThrow(
    /signature verification failed/,
  );
  const bundle = JSON.parse(text) as { dsseEnvelope: { payload: string } };
  const statement = Buffer.from(bundle.dsseEnvelope.payload, "base64").toString("utf8");
  const other = statement.replace(/"result":"\w+"/, '"result":"WARNED"');
  expect(other).not.toBe(statement);
  bundle.dsseEnvelope.payload = Buffer.from(other).toString("base64");
  expect(() => verify(JSON.stringify(bundle), run.signer.publicPem)).toThrow(
    /signature verification failed/,
  );
});
