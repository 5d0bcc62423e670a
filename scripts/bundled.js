// Describes the packages that are bundled into dist: their licence texts, and an SBOM.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Any other licence is given by name, which is always valid. */
const SPDX_IDS = new Set([
  "0BSD",
  "Apache-2.0",
  "BSD-2-Clause",
  "BSD-3-Clause",
  "BlueOak-1.0.0",
  "ISC",
  "MIT",
  "MPL-2.0",
  "Unlicense",
]);

/** Reads the packages that these modules belong to. Throws if one has no licence text. */
export function readBundled(modules) {
  const folders = new Set(
    [...modules].flatMap(
      (id) => /^\0?(.*\/node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(id)?.[1] ?? [],
    ),
  );
  const packages = [...folders].map((folder) => {
    const { name, version, license, author, repository } = JSON.parse(
      readFileSync(join(folder, "package.json"), "utf8"),
    );
    const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
    return {
      name,
      version,
      license,
      author: author?.name ?? author,
      purl,
      source: repository?.url ?? repository,
      text: readLicence(folder),
    };
  });
  for (const each of packages) each.text ||= standardTerms(each, packages);
  const unlicensed = packages.filter(
    ({ license, text }) => typeof license !== "string" || text === "",
  );
  if (unlicensed.length > 0)
    throw new Error(`found no licence of ${unlicensed.map(({ name }) => name).join(", ")}`);
  return [...new Map(packages.map((each) => [each.purl, each])).values()].sort((a, b) =>
    a.purl < b.purl ? -1 : 1,
  );
}

const TERMS = {
  MIT: /Permission is hereby granted[\s\S]*?SOFTWARE\./,
  "Apache-2.0": /Apache License\s+Version 2\.0, January[\s\S]*?END OF TERMS AND CONDITIONS/,
};

/**
 * A package that only names its licence gets that licence's terms, as another package ships them.
 */
function standardTerms({ license, author = "see its source" }, packages) {
  const terms = packages
    .map(({ text }) => TERMS[license]?.exec(text)?.[0])
    .find((found) => found !== undefined);
  return terms === undefined
    ? ""
    : `Author: ${author}\nThe package names this licence without including it. Its standard terms follow.\n\n${terms}`;
}

/** Some packages have their licence only in the README. */
function readLicence(folder) {
  const read = (pattern) =>
    readdirSync(folder)
      .filter((file) => pattern.test(file))
      .map((file) => readFileSync(join(folder, file), "utf8").trim())
      .join("\n\n");
  return (
    read(/^((un)?licen[sc]e|notice|copying)/i) ||
    (/^#* ?licen[sc]e\s*$[-=\s]*([\s\S]*copyright[\s\S]*)/im.exec(read(/^readme\.md$/i))?.[1] ?? "")
  );
}

/** Names each package's source too, which MPL-2.0 requires. */
export function renderLicences(packages) {
  const texts = packages.map(
    ({ name, version, license, source = `npm pack ${name}@${version}`, text }) =>
      `${name} ${version} (${license})\nSource: ${source}\n\n${text}`,
  );
  return `${texts.join(`\n\n${"-".repeat(80)}\n\n`)}\n`;
}

/**
 * CycloneDX 1.6, without a timestamp or serial number, so that the same source builds the same
 * file.
 */
export function renderSbom(own, packages) {
  const describe = (type, { name, version, license, purl }) => ({
    type,
    "bom-ref": purl ?? name,
    name,
    version,
    purl,
    licenses: [SPDX_IDS.has(license) ? { expression: license } : { license: { name: license } }],
  });
  const sbom = {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: { component: describe("application", own) },
    components: packages.map((each) => describe("library", each)),
    dependencies: [{ ref: own.name, dependsOn: packages.map(({ purl }) => purl) }],
  };
  return `${JSON.stringify(sbom, null, 2)}\n`;
}
