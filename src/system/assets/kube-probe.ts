// Kubernetes programs that are there are not yet programs that work together: each is run and says its version.

import { dirname } from "node:path";
import { errorLine, errorText, FiredrillError } from "../../core/errors.ts";
import { type Limits, limitsOf } from "../../core/limits.ts";
import { say, type Text } from "../../text/say.ts";
import { runTool } from "../exec.ts";
import { findProgram, minorOf, versionOf } from "./etcd-probe.ts";

/** The three programs of one minor version, each of which has been run. */
export interface ControlPlanePrograms extends Limits {
  readonly version: string;
  readonly apiServer: string;
  readonly controllerManager: string;
  readonly scheduler: string;
}

/** A companion that has been run. */
export interface Companion {
  readonly file: string;
  readonly version: string;
}

/** Why a place has not got what was looked for, as the end of a sentence. */
export interface Why {
  readonly why: string;
}

const PROBE_TIMEOUT_MS = 20_000;
/** policy/v1, with which drains read budgets and evict, is served from here on. */
const OLDEST_MINOR = 21;
/** Older ones may do; no drill was written against them. */
const OLDEST_KNOWN_MINOR = 29;
/** kubectl may be one minor release away from the API server (the project's version skew policy). */
const KUBECTL_SKEW = 1;

/** Runs the three programs of one place: those of the first folder with a kube-apiserver, or missing there, of the other folders. */
export async function probeControlPlane(searchDirs: readonly string[], signal: AbortSignal): Promise<ControlPlanePrograms | Why> {
  const apiServer = await findProgram(searchDirs, "kube-apiserver");
  if (apiServer === null) return { why: "has no program kube-apiserver" };
  const nearFirst = [dirname(apiServer), ...searchDirs];
  const controllerManager = await findProgram(nearFirst, "kube-controller-manager");
  if (controllerManager === null) return { why: `has ${apiServer} but no kube-controller-manager` };
  const scheduler = await findProgram(nearFirst, "kube-scheduler");
  if (scheduler === null) return { why: `has ${apiServer} but no kube-scheduler` };
  try {
    const companions = [controllerManager, scheduler];
    // A tenth of a second or two each, and somebody waits.
    const [version = "", ...others] = await Promise.all([apiServer, ...companions].map(async (file) => kubeVersionOf(file, signal)));
    const limits: Text[] = [];
    for (const [index, file] of companions.entries()) {
      const other = others[index] ?? "";
      if (minorOf(other) !== minorOf(version)) return { why: `has ${apiServer} ${version} but ${file} ${other}` };
      if (other !== version) limits.push(say`${file} is ${other} and ${"kube-apiserver"} ${version}: they are not of one release`);
    }
    const minor = minorNumber(version);
    if (minor === null || minor < OLDEST_MINOR) {
      return { why: `has ${apiServer} ${version}, and 1.${OLDEST_MINOR} is the first that serves policy/v1` };
    }
    if (minor < OLDEST_KNOWN_MINOR)
      limits.push(say`Kubernetes ${version} is older than ${`1.${OLDEST_KNOWN_MINOR}`}, which the drills were written for`);
    return { version, apiServer, controllerManager, scheduler, ...limitsOf(...limits) };
  } catch (error) {
    return doesNotRun("has a Kubernetes that does not run", error, signal);
  }
}

/** Runs the first kwok of a place, and asks it itself whether it can keep one node alone: a version number is no answer. */
export async function probeKwok(searchDirs: readonly string[], signal: AbortSignal): Promise<Companion | Why> {
  const file = await findProgram(searchDirs, "kwok");
  if (file === null) return { why: "has no program kwok" };
  try {
    const version = await versionOf(file, ["--version"], /^kwok version (\S+)/m, signal);
    const help = await runTool(file, ["--help"], { timeoutMs: PROBE_TIMEOUT_MS, allowFailure: true }, signal);
    const text = `${help.stdout}${help.stderrTail}`;
    const lacks = ["--manage-single-node", "--node-lease-duration-seconds"].filter((flag) => !text.includes(flag));
    if (lacks.length > 0) return { why: `has ${file} ${version}, which has no ${lacks.join(" and no ")}` };
    return { file, version };
  } catch (error) {
    return doesNotRun("has a kwok that does not run", error, signal);
  }
}

/** Runs the first kubectl of the folders; null when there is none, a sentence when there is one that is of no use. */
export async function probeKubectl(
  searchDirs: readonly string[],
  version: string,
  signal: AbortSignal,
): Promise<{ readonly file: string | null } & Limits> {
  const file = await findProgram(searchDirs, "kubectl");
  if (file === null) return { file, limits: [] };
  try {
    const own = await versionOf(file, ["version", "--client"], /^Client Version: (\S+)/m, signal);
    const apart = Math.abs((minorNumber(own) ?? Number.NaN) - (minorNumber(version) ?? Number.NaN));
    if (apart <= KUBECTL_SKEW) return { file, limits: [] };
    return { file: null, ...limitsOf(say`${file} is ${own} and is not used with ${"Kubernetes"} ${version}`) };
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof FiredrillError)) throw error;
    return { file: null, ...limitsOf(say`${file} is not used, it does not run: ${errorText(error)}`) };
  }
}

async function kubeVersionOf(file: string, signal: AbortSignal): Promise<string> {
  return versionOf(file, ["--version"], /^Kubernetes (v\S+)/m, signal);
}

/** 34 of "1.34.4"; null of another major version or of no version. */
function minorNumber(version: string): number | null {
  const minor = /^1\.(\d+)/.exec(version)?.[1];
  return minor === undefined ? null : Number(minor);
}

function doesNotRun(what: string, error: unknown, signal: AbortSignal): Why {
  signal.throwIfAborted();
  if (!(error instanceof FiredrillError)) throw error;
  return { why: `${what}: ${errorLine(error)}` };
}
