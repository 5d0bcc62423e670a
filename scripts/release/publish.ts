// Uploads a built release. Docker, Helm and npm use their own logins, so no secret passes here.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { execa } from "execa";
import { releaseFiles } from "./build.ts";
import { Refusal, type Release } from "./settings.ts";

const run = execa({ stdio: "inherit" });

/** The package goes last, because it is the only upload that a repeat can't replace. */
export async function publishRelease(release: Release): Promise<void> {
  const { name, version, image, registry = "", npmOptions } = release;
  const files = releaseFiles(release);
  const published = await readPublishedIntegrity(release);
  const built = `sha512-${createHash("sha512").update(readFileSync(files.npm)).digest("base64")}`;
  if (published !== "" && published !== built)
    throw new Refusal(
      `"${name}@${version}" is already published with other contents: release a new version`,
    );

  await run`docker push ${image}:${version}`;
  // Docker makes the same exception for a registry on this machine.
  const plain = /^(localhost|127\.0\.0\.1):/.test(registry) ? ["--plain-http"] : [];
  await run`helm push ${files.chart} oci://${registry}/charts ${plain}`;
  if (published === built) return;
  const channel = version.includes("-") ? ["--tag=next"] : [];
  await run`npm publish ${files.npm} --access=public --loglevel=warn ${channel} ${npmOptions}`;
}

/** Empty if the registry lacks this version. */
async function readPublishedIntegrity({ name, version, npmOptions }: Release): Promise<string> {
  const { failed, stdout, stderr } = await execa({
    reject: false,
  })`npm view ${name}@${version} dist.integrity --loglevel=error ${npmOptions}`;
  if (!failed) return stdout.trim();
  if (stderr.includes("code E404")) return "";
  throw new Refusal(`npm can't tell whether "${name}@${version}" is published:\n${stderr}`);
}
