import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import { createPki } from "../../local/pki.ts";
import { judgeCertificate } from "./peer-certificate.ts";

test("a peer certificate must be valid for its member's host, unless it is self-signed", async () => {
  const dir = scratchFolder();
  const [certFile, keyFile] = [join(dir, "peer.crt"), join(dir, "peer.key")];
  const serves = { dns: ["etcd-1.corp.test", "srv.test"], ips: ["10.0.0.1"] };
  await createPki(dir, [], [{ commonName: "etcd-2", serves, certFile, keyFile }]);
  const judge = (host: string, now = new Date(), file = certFile) =>
    judgeCertificate(new X509Certificate(readFileSync(file)), host, now);
  for (const host of ["10.0.0.1", "etcd-1.corp.test", "etcd-9.srv.test"])
    expect(judge(host)).toBe("ok");
  for (const host of ["10.0.0.2", "etcd-2.corp.test", "etcd-2"])
    expect(judge(host)).toBe("other-host");
  expect(judge("10.0.0.1", new Date("2999-01-01"))).toBe("expired");
  expect(judge("10.0.0.2", new Date(), join(dir, "ca.crt"))).toBe("ok");
});
