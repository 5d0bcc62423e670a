// Runs each candidate etcd binary to check that it works and what it supports.

import { constants } from "node:fs";
import { access, stat } from "node:fs/promises";
import { join } from "node:path";
import { createError, errorLine, FiredrillError } from "../../core/errors.ts";
import { type Limits, toLimits } from "../../core/limits.ts";
import { minorVersion } from "../../core/versions.ts";
import { say, type Text } from "../../text/say.ts";
import { runTool, type ToolResult } from "../exec.ts";
import { etcdToolEnv } from "../tool-env.ts";

/** The reason a place lacks the programs, phrased as the end of a sentence. */
export interface NotFound {
  readonly why: string;
}

/** A Go program starts in tens of milliseconds. This allows for a loaded machine. */
const PROBE_TIMEOUT_MS = 20_000;

/**
 * Probes the programs in one location. `searchDirs` are searched in order, and etcdctl may come
 * from a later one than etcd.
 */
export async function probeTools(
  searchDirs: readonly string[],
  sourceLabel: string,
  signal: AbortSignal,
): Promise<EtcdTools | NotFound> {
  const etcd = await findProgram(searchDirs, "etcd");
  if (etcd === null) return { why: "has no program etcd" };
  // Prefer the tools next to this etcd over others of the same name.
  const nearFirst = [join(etcd, ".."), ...searchDirs];
  const etcdctl = await findProgram(nearFirst, "etcdctl");
  if (etcdctl === null) return { why: `has ${etcd} but no etcdctl` };
  try {
    const utlFile = await findProgram(nearFirst, "etcdutl");
    const [version, ctlVersion, utlVersion, canUtlBump] = await Promise.all([
      readToolVersion(etcd, ["--version"], /^etcd Version: (\S+)/m, signal),
      readToolVersion(etcdctl, ["version"], /^etcdctl version: (\S+)/m, signal),
      utlFile && readToolVersion(utlFile, ["version"], /^etcdutl version: (\S+)/m, signal),
      utlFile !== null && canBump(utlFile, signal),
    ]);
    if (minorVersion(version) !== minorVersion(ctlVersion))
      return { why: `has etcd ${version} but etcdctl ${ctlVersion}` };
    const limits: Text[] =
      version === ctlVersion
        ? []
        : [say`${"etcdctl"} ${ctlVersion} and ${"etcd"} ${version} are from different releases`];
    const utl = checkUtility(utlFile, utlVersion, version);
    if (utl.limit !== null) limits.push(utl.limit);
    const bumpRevision = utl.file === null ? await canBump(etcdctl, signal) : canUtlBump;
    return {
      version,
      etcd,
      etcdctl,
      etcdutl: utl.file,
      source: `${sourceLabel}: ${etcd}`,
      ...toLimits(...limits, ...versionLimits(version, bumpRevision, utl.file !== null)),
      can: { bumpRevision },
    };
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof FiredrillError)) throw error;
    return { why: `has an etcd that does not run: ${errorLine(error)}` };
  }
}

/** The first executable file of that name in the folders, or null. */
export async function findProgram(dirs: readonly string[], name: string): Promise<string | null> {
  for (const dir of dirs) {
    const file = join(dir, name);
    try {
      await access(file, constants.X_OK);
      if ((await stat(file)).isFile()) return file;
    } catch {
      // Not here; PATH is full of folders that do not exist.
    }
  }
  return null;
}

function checkUtility(
  file: string | null,
  utlVersion: string | null,
  version: string,
): { file: string | null; limit: Text | null } {
  if (file === null || utlVersion === null) return { file: null, limit: null };
  if (minorVersion(utlVersion) === minorVersion(version)) return { file, limit: null };
  // A snapshot restored by another minor release may get a storage version that this etcd refuses.
  return {
    file: null,
    limit: say`ignoring ${file}: version ${utlVersion} doesn't match ${"etcd"} ${version}`,
  };
}

/**
 * Runs a program and parses the version from its output, without a leading "v". Throws TOOL_FAILED
 * if there is none.
 */
export async function readToolVersion(
  file: string,
  args: readonly string[],
  pattern: RegExp,
  signal: AbortSignal,
): Promise<string> {
  const result = await runTool(
    file,
    args,
    { timeoutMs: PROBE_TIMEOUT_MS, env: etcdToolEnv() },
    signal,
  );
  const version = pattern.exec(result.stdout)?.[1];
  if (version === undefined)
    throw createError("TOOL_FAILED", say`"${file} ${args.join(" ")}" printed no version`);
  return version.replace(/^v/, "");
}

/**
 * Checks the help output, because packagers backport and strip features. Upstream added the flag in
 * 3.5.10.
 */
async function canBump(restorer: string, signal: AbortSignal): Promise<boolean> {
  const options = { timeoutMs: PROBE_TIMEOUT_MS, env: etcdToolEnv(), allowFailure: true };
  const help: ToolResult = await runTool(
    restorer,
    ["snapshot", "restore", "--help"],
    options,
    signal,
  );
  return `${help.stdout}${help.stderrTail}`.includes("--bump-revision");
}

function versionLimits(
  version: string,
  bumpRevision: boolean,
  hasUtility: boolean,
): readonly Text[] {
  const [major = 0, minor = 0, patch = 0] = version.split(/[.+-]/).map(Number);
  const limits: Text[] = [];
  if (!canRestore(version, hasUtility)) {
    limits.push(
      say`etcd ${version} needs etcdutl to check or restore a snapshot: those commands were removed from etcdctl in 3.6`,
    );
  } else if (!bumpRevision) {
    limits.push(
      say`etcd ${version} has no --bump-revision: Firedrill raises the revision in a copy of the snapshot and restores the copy. When you restore by hand, restart every API server, controller and kubelet`,
    );
  }
  // etcd's data inconsistency notice of March 2022: 3.5.0, 3.5.1 and 3.5.2 may lose consistency
  // when killed under load.
  if (major === 3 && minor === 5 && patch <= 2)
    limits.push(say`etcd ${version} can corrupt its own data when it is killed under load`);
  return limits;
}

/** Up to 3.5 etcdctl restores; from 3.6 on only etcdutl does. */
function canRestore(version: string, hasUtility: boolean): boolean {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return hasUtility || major < 3 || (major === 3 && minor < 6);
}

/** etcd and its tools, all of one minor release and verified to run. */
export interface EtcdTools extends Limits {
  readonly version: string;
  readonly etcd: string;
  readonly etcdctl: string;
  /** Null up to 3.4, where etcdctl does its work. */
  readonly etcdutl: string | null;
  /** Their origin, e.g. "PATH: /usr/bin/etcd". */
  readonly source: string;
  readonly can: { readonly bumpRevision: boolean };
}
