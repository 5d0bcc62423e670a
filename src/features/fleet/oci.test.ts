import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { webServer } from "../../../test/support/web-server.ts";
import { sha256 } from "../../util/digest.ts";
import { pullArtifact } from "./oci.ts";

const CONTENT = "kind: Playbook\n";

/**
 * Pulls one oras-pushed file from a fake registry that issues tokens and redirects blob requests,
 * like the major registries.
 */
async function pull(title: string, served: string, password = "right"): Promise<string> {
  const dir = mkdtempSync(join(tmpdir(), "fd-oci-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const layer = {
    digest: `sha256:${sha256(CONTENT)}`,
    size: CONTENT.length,
    annotations: { "org.opencontainers.image.title": title },
  };
  using registry = await webServer(({ url = "", headers: { authorization, host } }, response) => {
    if (url === "/token?scope=repository%3Adrills%3Apull")
      response.end(authorization === `Basic ${btoa("sre:right")}` ? '{"token":"t"}' : "{}");
    else if (url === "/storage")
      response.writeHead(authorization === undefined ? 200 : 400).end(served);
    else if (authorization !== "Bearer t")
      response
        .writeHead(401, {
          "www-authenticate": `Bearer realm="http://${host}/token",scope="repository:drills:pull"`,
        })
        .end();
    else if (url === "/v2/drills/manifests/v1") response.end(JSON.stringify({ layers: [layer] }));
    else response.writeHead(307, { location: "/storage" }).end();
  });
  const dockerConfig = JSON.stringify({
    auths: { [`https://${registry.host}`]: { username: "sre", password } },
  });
  await pullArtifact(
    { reference: `${registry.host}/drills:v1`, plainHttp: true, dockerConfig },
    join(dir, "into"),
    AbortSignal.timeout(20_000),
  );
  expect(readdirSync(dir)).toEqual(["into"]);
  return readFileSync(join(dir, "into", title), "utf8");
}

test("a file is pulled with a token that is not sent to blob storage", async () => {
  expect(await pull("weekly/kill.yaml", CONTENT)).toBe(CONTENT);
});

test("a wrong password, a digest mismatch and path traversal are rejected", async () => {
  await expect(pull("kill.yaml", CONTENT, "wrong")).rejects.toThrow("status 401");
  await expect(pull("kill.yaml", "kind: Other\n")).rejects.toThrow("doesn't match its digest");
  await expect(pull("../kill.yaml", CONTENT)).rejects.toThrow("points outside");
});

test("a layer is not read beyond the size in its manifest", async () => {
  await expect(pull("kill.yaml", CONTENT.repeat(2))).rejects.toThrow(
    `larger than ${CONTENT.length} B`,
  );
});
