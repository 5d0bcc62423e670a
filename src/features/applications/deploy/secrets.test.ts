import { expect, test } from "vitest";
import { isSecretPath } from "../../../util/secrets/names.ts";
import { listAllObjects, splitDocuments } from "./documents.ts";
import { createMask, digestObjects, findManifestSecrets, findValueSecrets } from "./secrets.ts";

const read = (text: string) => listAllObjects(splitDocuments(text, "test").documents);
const manifests = (secret: string, replicas = 1) =>
  read(`
apiVersion: v1
kind: Secret
metadata: { name: db }
data: { a: ${Buffer.from(`one-${secret}`).toString("base64")} }
stringData: { b: "two-${secret}\\nthree-${secret}" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: ${replicas}
  template:
    metadata: { annotations: { checksum/secret: sum-${secret} } }
    spec:
      containers:
        - env: [{ name: DB_PASSWORD, value: "four/${secret}" }, { name: MODE, value: harmless }]
`);

test("a digest changes with the objects, but not with their secret values or order", () => {
  const digest = digestObjects(manifests("x"));
  expect(digestObjects(manifests("y").toReversed())).toBe(digest);
  expect(digestObjects(manifests("x", 2))).not.toBe(digest);
});

test("output loses each secret, however it is spelt", () => {
  const mask = createMask(findManifestSecrets(manifests("swordfish")));
  const encoded = Buffer.from("one-swordfish").toString("base64");
  expect(mask(`one-swordfish ${encoded} three-swordfish four%2Fswordfish harmless`)).toBe(
    "[redacted] [redacted] [redacted] [redacted] harmless",
  );
});

test("values are secret by their name, unless they only name a secret", () => {
  const values = {
    auth: { password: 123_456, existingSecret: "db", passwordFile: "/run/db" },
    secrets: { stripe: "sk-1" },
    clients: [{ apiKey: "k-2" }],
    tag: "v1",
  };
  expect(findValueSecrets(values)).toEqual(["123456", "sk-1", "k-2"]);
});

test.each([
  ["encryptionKey", true],
  ["tls.key", true],
  ["DB_PASS", true],
  ["secrets.db", true],
  ["apiKey.value", true],
  ["auth.secretKeyRef.key", false],
  ["tolerations[0].key", false],
  ["spread.topologyKey", false],
  ["keycloak.url", false],
])("%s is a secret, in a flag as in a file: %s", (path, isSecret) => {
  const values = path
    .split(/\[0\]\.|\./)
    .reduceRight<unknown>((inner, name) => ({ [name]: inner }), "value");
  expect(isSecretPath(path)).toBe(isSecret);
  expect(findValueSecrets(values)).toEqual(isSecret ? ["value"] : []);
});

test("a secret is masked as Go's JSON spells it, also inside an annotation", () => {
  const mask = createMask(["Tr0ub4dor&3"]);
  expect(mask(String.raw`Tr0ub4dor\u00263 Tr0ub4dor\\u00263`)).toBe("[redacted] [redacted]");
});

test("the password of a secret URL is masked by itself too", () => {
  expect(createMask(["postgres://app:swordfish@db/x"])("wrong: swordfish")).toBe(
    "wrong: [redacted]",
  );
});
