import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { fakeKube } from "../../../../../test/support/fake-kube.ts";
import type { KubeObject } from "../../../../core/kube/objects.ts";
import { readContents } from "./contents.ts";
import { DamagedFile, veleroFiles } from "./files.ts";

const { signal } = new AbortController();
const backup = { metadata: { name: "b", namespace: "velero" } };

function buildTar(name: string, text: string): Buffer {
  const header = Buffer.alloc(512);
  header.write(name);
  header.write(text.length.toString(8).padStart(11, "0"), 124);
  header.write("        0", 148);
  header.write(
    `${header
      .reduce((sum, byte) => sum + byte, 0)
      .toString(8)
      .padStart(6, "0")}\0`,
    148,
  );
  return Buffer.concat([
    header,
    Buffer.from(text.padEnd(Math.ceil(text.length / 512) * 512 + 1024, "\0")),
  ]);
}

function fakeVelero(serverVersion: string, downloadURL = "", objectStorage = {}) {
  const kube = fakeKube();
  kube.put("backupstoragelocations.velero.io", {
    metadata: { name: "default", namespace: "velero" },
    spec: { objectStorage },
  } as KubeObject);
  kube.onChange = (type, resource, object) => {
    if (type === "ADDED")
      kube.put(resource, {
        ...object,
        status: { phase: "Processed", serverVersion, downloadURL },
      } as KubeObject);
  };
  return kube;
}

/** `claimedBytes` beyond the body's length breaks the connection. */
async function readServed(body: Buffer, claimedBytes = body.length): Promise<unknown> {
  const server = createServer((_request, response) => {
    response
      .writeHead(200, { "content-length": claimedBytes })
      .write(body, () => response.socket?.end());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const kube = fakeVelero("v1.18.3", `http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  const files = await veleroFiles(backup, kube, null, signal);
  return files
    .readArchive("b", async (archive) => readContents(archive, () => true))
    .catch((error: unknown) => error);
}

const secret = {
  kind: "Secret",
  metadata: { name: "tls", annotations: { applied: "hunter2" } },
  data: { key: "hunter2" },
};
const archive = gzipSync(
  buildTar("resources/secrets/namespaces/shop/tls.json", JSON.stringify(secret)),
);

test("a Secret's data is dropped as the archive is read", async () => {
  expect(await readServed(archive)).toEqual([
    {
      kind: "Secret",
      resource: "secrets",
      metadata: { name: "tls", annotations: { applied: "" } },
    },
  ]);
});

test("a truncated archive counts as damaged, but a dropped connection does not", async () => {
  const cut = archive.subarray(0, -20);
  expect(await readServed(cut)).toBeInstanceOf(DamagedFile);
  const broken = await readServed(cut, archive.length);
  expect([broken instanceof DamagedFile, broken]).toMatchObject([
    false,
    { code: "BACKUP_UNREACHABLE" },
  ]);
});

test("Velero 1.14 is refused, since its modifiers fail", async () => {
  await expect(veleroFiles(backup, fakeVelero("v1.14.1"), null, signal)).rejects.toThrow(
    'Velero "v1.14.1" is too old',
  );
});

test("the CA is read from the Secret that caCertRef names", async () => {
  const kube = fakeVelero("main", "", { caCertRef: { name: "ca", key: "ca.crt" } });
  await expect(veleroFiles(backup, kube, null, signal)).rejects.toThrow(
    'the key "ca.crt" of Secret "ca"',
  );
  kube.put("secrets", {
    metadata: { name: "ca", namespace: "velero" },
    data: { "ca.crt": "" },
  } as KubeObject);
  await expect(veleroFiles(backup, kube, null, signal)).resolves.toBeDefined();
});
