import { expect, test } from "vitest";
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
