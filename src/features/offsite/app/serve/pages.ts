// Reads the pages of a reports folder or a bucket. Indexes are rendered on request, because stored
// ones are out of date.
import { constants } from "node:fs";
import { lstat, mkdtemp, open, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { expectFolder } from "../../../../app/run/run-folder.ts";
import type { Language } from "../../../../text/say.ts";
import { systemCode } from "../../../../util/files/write-error.ts";
import { readHistory } from "../../../audit/app/history.ts";
import { indexFiles, withTranslatedHeadlines } from "../../../audit/evidence/reports-index.ts";
import type { Bucket } from "../../../buckets/clients/bucket.ts";
import { pullReports } from "../../pull.ts";
import { recordNames } from "../../records.ts";
import { renderFleet } from "../../report/fleet/page.ts";
import { fleetJson } from "../../report/fleet/text.ts";
import { OWN_LIMITS, readClusterSchedule, readFleetStatus } from "../../status.ts";

/**
 * Takes a decoded path without its leading slash. Returns null if nothing is served there, and
 * throws if the reports can't be read.
 */
export type PageReader = (path: string, signal: AbortSignal) => Promise<Buffer | string | null>;

/**
 * The only stored files that are served. Journals are left out because they hold each undo's
 * commands and data.
 */
const RUN_FILE =
  /^([^./\\\0][^/\\\0]*)\/(report(\.reviewed)?(\.zh-CN)?\.(html|md)|comparison(\.zh-CN)?\.html|(run|exercise|ctrf|comparison)\.json|junit\.xml)$/;
const RUN_ID = /^\d{8}T\d{6}Z-[\w-]+\//;
const CLUSTER_PAGE = /^cluster-([a-z0-9-]+)\.html$/;
const NOT_A_FILE = new Set(["ENOENT", "ENOTDIR", "ELOOP", "ENAMETOOLONG"]);

export function folderPages(io: Io, dir: string, language: Language): PageReader {
  return async (path) => {
    // A folder that has disappeared must not look like one without runs.
    expectFolder(io, dir);
    if (path === "index.json") return indexFiles(await readHistory(io, dir))[path];
    if (path === "index.html")
      return indexFiles(
        withTranslatedHeadlines(dir, await readHistory(io, dir), language),
        language,
      )[path];
    const [, folder, name] = RUN_FILE.exec(path) ?? [];
    return folder === undefined || name === undefined
      ? null
      : readRegularFile(join(dir, folder), name);
  };
}

/** Returns null if the folder or the file is missing or a symbolic link. */
async function readRegularFile(folder: string, name: string): Promise<Buffer | null> {
  try {
    if (!(await lstat(folder)).isDirectory()) return null;
    // Without O_NONBLOCK, opening a named pipe would wait for a writer.
    await using file = await open(
      join(folder, name),
      constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK,
    );
    return (await file.stat()).isFile() ? await file.readFile() : null;
  } catch (error) {
    if (NOT_A_FILE.has(systemCode(error) ?? "")) return null;
    throw error;
  }
}

export function bucketPages(io: Io, bucket: Bucket, language: Language): PageReader {
  return async (path, signal) => {
    if (RUN_ID.test(path) && RUN_FILE.test(path))
      return (await bucket.get(path, signal))?.body ?? null;
    if (path === "index.json") return fleetJson(await readFleetStatus(bucket, OWN_LIMITS, signal));
    const cluster = CLUSTER_PAGE.exec(path)?.[1];
    if (cluster === undefined && path !== "index.html") return null;
    const recorded = new Set(await recordNames(bucket, "clusters", signal));
    if (cluster === undefined)
      return renderFleet(await readFleetStatus(bucket, OWN_LIMITS, signal), recorded, language);
    return recorded.has(cluster) ? renderCluster(io, bucket, cluster, language, signal) : null;
  };
}

async function renderCluster(
  io: Io,
  bucket: Bucket,
  name: string,
  language: Language,
  signal: AbortSignal,
): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "firedrill-serve-"));
  try {
    await pullReports(bucket, dir, { clusters: [name], summariesOnly: true }, signal);
    const history = await readHistory({ ...io, bucket: { summariesOnly: true } }, dir);
    return indexFiles(
      { ...history, cluster: await readClusterSchedule(bucket, name, signal) },
      language,
    )["index.html"];
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}
