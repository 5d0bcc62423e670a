// Builds a release's image and files. The Action needs no file: it builds itself from the tag.
import { createHash } from "node:crypto";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execa } from "execa";
import { create, extract } from "tar";
import { parseDocument } from "yaml";
import type { Release } from "./settings.ts";

const run = execa({ stdio: "inherit" });
const CHECKOUT_FIELDS = new Set(["scripts", "devDependencies", "allowScripts", "overrides", "//"]);

/** Only the package matches firedrill-*.tgz, which the docs install. */
export function releaseFiles({
  out,
  version,
}: Release): Record<"npm" | "chart" | "site" | "sbom" | "imageSbom", string> {
  return {
    npm: join(out, `firedrill-${version}.tgz`),
    chart: join(out, `chart-${version}.tgz`),
    site: join(out, `site-${version}.tar.gz`),
    sbom: join(out, `firedrill-${version}.cdx.json`),
    imageSbom: join(out, `image-${version}.cdx.json`),
  };
}

export async function buildRelease(release: Release): Promise<void> {
  const { stdout: commit } = await execa`git rev-parse HEAD`;
  const work = mkdtempSync(join(tmpdir(), "firedrill-release-"));
  mkdirSync(release.out, { recursive: true });
  try {
    await buildPackage(release, work, commit);
    await buildChart(release, work);
    await buildSite(release, work);
    await buildImage(release, commit);
    writeChecksums(release.out);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** Packs twice, to drop the scripts: npm warns about `prepare`, though it never runs a tarball's. */
async function buildPackage(release: Release, work: string, commit: string): Promise<void> {
  const pack = async (cwd: string): Promise<string> => {
    const folder = mkdtempSync(join(work, "pack-"));
    await execa({ cwd })`npm pack --loglevel=error --ignore-scripts --pack-destination ${folder}`;
    return join(folder, ...readdirSync(folder));
  };
  await run`npm run build`;
  await extract({ file: await pack("."), cwd: work });
  const file = join(work, "package/package.json");
  const fields = Object.entries(JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>);
  const manifest = Object.fromEntries(fields.filter(([key]) => !CHECKOUT_FIELDS.has(key)));
  writeFileSync(file, `${JSON.stringify({ ...manifest, gitHead: commit }, null, 2)}\n`);
  cpSync(await pack(join(work, "package")), releaseFiles(release).npm);
  cpSync("dist/sbom.cdx.json", releaseFiles(release).sbom);
}

async function buildChart(release: Release, work: string): Promise<void> {
  const { version, address, registry, image } = release;
  const chart = join(work, "chart");
  cpSync("charts/firedrill", chart, { recursive: true });
  const set = (file: string, path: string[], value: unknown): void => {
    const document = parseDocument(readFileSync(join(chart, file), "utf8"));
    document.setIn(path, value);
    writeFileSync(join(chart, file), document.toString({ lineWidth: 0 }));
  };
  if (registry !== undefined) set("values.yaml", ["image", "repository"], image);
  if (address !== undefined) set("Chart.yaml", ["sources"], [address]);
  await execa`helm package ${chart} --version ${version} --app-version ${version} --destination ${work}`;
  cpSync(join(work, `firedrill-${version}.tgz`), releaseFiles(release).chart);
}

async function buildSite(release: Release, work: string): Promise<void> {
  await run`npm run site -- ${join(work, "site")}`;
  await create({ file: releaseFiles(release).site, cwd: work, gzip: true, portable: true }, [
    "site",
  ]);
}

async function buildImage(release: Release, commit: string): Promise<void> {
  const { version, address, dockerOptions } = release;
  const image = `${release.image}:${version}`;
  const labels = Object.entries({ version, revision: commit, source: address })
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `--label=org.opencontainers.image.${key}=${value}`);
  await run`docker build ${labels} ${dockerOptions} --tag ${image} .`;
  const { stdout } =
    await execa`docker run --rm --network=none --entrypoint=cat ${image} /opt/firedrill/sbom.cdx.json`;
  writeFileSync(releaseFiles(release).imageSbom, `${stdout}\n`);
}

function writeChecksums(out: string): void {
  const lines = readdirSync(out).map(
    (file) =>
      `${createHash("sha256")
        .update(readFileSync(join(out, file)))
        .digest("hex")}  ${file}\n`,
  );
  writeFileSync(join(out, "SHA256SUMS"), lines.join(""));
}
