// Runs each Kubernetes binary to check that it works and that the versions match.

import { dirname } from "node:path";
import { errorLine, errorText, FiredrillError } from "../../core/errors.ts";
import { type Limits, toLimits } from "../../core/limits.ts";
import { isOlderMinor, minorVersion, SUPPORTED } from "../../core/versions.ts";
import { say, type Text } from "../../text/say.ts";
import { runTool } from "../exec.ts";
import { findProgram, type NotFound, readToolVersion } from "./etcd-probe.ts";

/** The three programs, all of one minor version and verified to run. */
export interface ControlPlanePrograms extends Limits {
  readonly version: string;
  readonly apiServer: string;
  readonly controllerManager: string;
  readonly scheduler: string;
}

/** A companion program that is verified to run. */
export interface Companion {
  readonly file: string;
  readonly version: string;
}

const PROBE_TIMEOUT_MS = 20_000;
/** First version that serves policy/v1, which drains need for budgets and evictions. */
const OLDEST_MINOR = 21;
/**
 * kubectl may be one minor release away from the API server (the project's version skew policy).
 */
const KUBECTL_SKEW = 1;

/**
 * Probes the three programs in one location. Prefers the first folder with a kube-apiserver, and
 * takes missing ones from the others.
 */
export async function probeControlPlane(
  searchDirs: readonly string[],
  signal: AbortSignal,
): Promise<ControlPlanePrograms | NotFound> {
  const apiServer = await findProgram(searchDirs, "kube-apiserver");
  if (apiServer === null) return { why: "has no program kube-apiserver" };
  const nearFirst = [dirname(apiServer), ...searchDirs];
  const controllerManager = await findProgram(nearFirst, "kube-controller-manager");
  if (controllerManager === null) return { why: `has ${apiServer} but no kube-controller-manager` };
  const scheduler = await findProgram(nearFirst, "kube-scheduler");
  if (scheduler === null) return { why: `has ${apiServer} but no kube-scheduler` };
  try {
    const companions = [controllerManager, scheduler];
    // In parallel, since each takes 100 to 200 ms and the user is waiting.
    const [version = "", ...others] = await Promise.all(
      [apiServer, ...companions].map(async (file) => readKubeVersion(file, signal)),
    );
    const limits: Text[] = [];
    for (const [index, file] of companions.entries()) {
      const other = others[index] ?? "";
      if (minorVersion(other) !== minorVersion(version))
        return { why: `has ${apiServer} ${version} but ${file} ${other}` };
      if (other !== version)
        limits.push(
          say`${file} ${other} and ${"kube-apiserver"} ${version} are from different releases`,
        );
    }
    const minor = minorNumber(version);
    if (minor === null || minor < OLDEST_MINOR) {
      return {
        why: `has ${apiServer} ${version}, and 1.${OLDEST_MINOR} is the first that serves policy/v1`,
      };
    }
    if (isOlderMinor(version, SUPPORTED.Kubernetes.oldest))
      limits.push(
        say`Kubernetes ${version} is older than ${SUPPORTED.Kubernetes.oldest}, the oldest version the drills were written for`,
      );
    return { version, apiServer, controllerManager, scheduler, ...toLimits(...limits) };
  } catch (error) {
    return describeRunFailure("has a Kubernetes that does not run", error, signal);
  }
}

/**
 * Probes the first kwok in a location. Checks its help for single-node support, since the version
 * number is unreliable.
 */
export async function probeKwok(
  searchDirs: readonly string[],
  signal: AbortSignal,
): Promise<Companion | NotFound> {
  const file = await findProgram(searchDirs, "kwok");
  if (file === null) return { why: "has no program kwok" };
  try {
    const version = await readToolVersion(file, ["--version"], /^kwok version (\S+)/m, signal);
    const help = await runTool(
      file,
      ["--help"],
      { timeoutMs: PROBE_TIMEOUT_MS, allowFailure: true },
      signal,
    );
    const text = `${help.stdout}${help.stderrTail}`;
    const lacks = ["--manage-single-node", "--node-lease-duration-seconds"].filter(
      (flag) => !text.includes(flag),
    );
    if (lacks.length > 0)
      return { why: `has ${file} ${version}, which has no ${lacks.join(" and no ")}` };
    return { file, version };
  } catch (error) {
    return describeRunFailure("has a kwok that does not run", error, signal);
  }
}

/**
 * Probes the first kubectl in the folders. The file is null if none is usable, with a limit if one
 * was rejected.
 */
export async function probeKubectl(
  searchDirs: readonly string[],
  version: string,
  signal: AbortSignal,
): Promise<{ readonly file: string | null } & Limits> {
  const file = await findProgram(searchDirs, "kubectl");
  if (file === null) return { file, limits: [] };
  try {
    const own = await readToolVersion(
      file,
      ["version", "--client"],
      /^Client Version: (\S+)/m,
      signal,
    );
    const apart = Math.abs((minorNumber(own) ?? Number.NaN) - (minorNumber(version) ?? Number.NaN));
    if (apart <= KUBECTL_SKEW) return { file, limits: [] };
    return {
      file: null,
      ...toLimits(say`ignoring ${file}: version ${own} doesn't match ${"Kubernetes"} ${version}`),
    };
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof FiredrillError)) throw error;
    return {
      file: null,
      ...toLimits(say`ignoring ${file} because it fails to run: ${errorText(error)}`),
    };
  }
}

async function readKubeVersion(file: string, signal: AbortSignal): Promise<string> {
  return readToolVersion(file, ["--version"], /^Kubernetes (v\S+)/m, signal);
}

/** 34 for "1.34.4". Null for another major version or an invalid one. */
function minorNumber(version: string): number | null {
  const minor = /^1\.(\d+)/.exec(version)?.[1];
  return minor === undefined ? null : Number(minor);
}

function describeRunFailure(what: string, error: unknown, signal: AbortSignal): NotFound {
  signal.throwIfAborted();
  if (!(error instanceof FiredrillError)) throw error;
  return { why: `${what}: ${errorLine(error)}` };
}
