// Runs kind and explains its failures.

import { createError, FiredrillError } from "../../core/errors.ts";
import { KIND_VERSION } from "../../core/versions.ts";
import { INOTIFY_CURE } from "../../nodes/access/docker/inotify.ts";
import { runTool, type ToolResult } from "../../system/exec.ts";
import { type Message, say } from "../../text/say.ts";

/** Distributions package no kind, or one that is too old for today's node images. */
export const INSTALL_KIND: Message =
  process.platform === "darwin"
    ? say`install it with: ${"brew install kind"}`
    : say`install kind ${KIND_VERSION} from https://kind.sigs.k8s.io, and put it first on PATH`;

/**
 * Runs kind and returns the result even on failure. Throws TOOL_MISSING if kind isn't installed.
 */
export async function kind(
  args: readonly string[],
  options: { readonly timeoutMs: number; readonly onLine?: (line: string) => void },
  signal: AbortSignal,
): Promise<ToolResult> {
  try {
    // The user's shell may select podman, but Firedrill reaches the nodes through docker.
    const env = { KIND_EXPERIMENTAL_PROVIDER: "docker" };
    return await runTool(
      "kind",
      args,
      { ...options, env, allowFailure: true, ownGroup: true },
      signal,
    );
  } catch (error) {
    if (!(error instanceof FiredrillError) || error.code !== "TOOL_MISSING") throw error;
    throw createError(
      "TOOL_MISSING",
      say`kind was not found on this machine`,
      say`${INSTALL_KIND}, or use --target local`,
      error,
    );
  }
}

interface KnownFailure {
  readonly pattern: RegExp;
  readonly code: "TARGET_FAILED_TO_START" | "TARGET_EXISTS" | "USAGE" | "PORT_TAKEN";
  readonly message: (name: string, match: RegExpExecArray, image: string | null) => string;
  readonly hint: string;
}

const KNOWN_FAILURES: readonly KnownFailure[] = [
  {
    pattern:
      /failed to pull image "?([^"\s:]+[^"\s]*)"?|Unable to find image '([^']+)'|pull access denied for (\S+?),|manifest for (\S+) not found/,
    code: "TARGET_FAILED_TO_START",
    message: (_name, match, image) =>
      `the node image ${image ?? match.slice(1).find((part) => part !== undefined) ?? ""} is not on this machine and could not be pulled`,
    hint: "choose a local image (see docker images) with --image IMAGE or FIREDRILL_KIND_IMAGE, or import it with docker load",
  },
  {
    pattern:
      /too many open files|inotify_add_watch|no space left on device.*inotify|Failed to allocate (?:directory|inotify) watch/i,
    code: "TARGET_FAILED_TO_START",
    message: () => "this machine is out of inotify handles, which every node needs",
    hint: `${INOTIFY_CURE}, or take other clusters down: firedrill down --all`,
  },
  {
    pattern: /cannot allocate memory|out of memory|OOMKilled|oom-kill|signal: killed/i,
    code: "TARGET_FAILED_TO_START",
    message: () => "this machine is out of memory",
    hint: "a smaller layout needs less (--config ci-small: 1 GiB, ha: 2 GiB), or take other clusters down: firedrill down --all",
  },
  {
    pattern: /no space left on device/i,
    code: "TARGET_FAILED_TO_START",
    message: () => "the disk that docker uses is full",
    hint: "check usage with docker system df, and free space with docker system prune",
  },
  {
    pattern:
      /node\(s\) already exist for a cluster with the name|The container name "\/?([^"]+)" is already in use/,
    code: "TARGET_EXISTS",
    message: (name) => `a cluster "${name}" already exists, and Firedrill did not create it`,
    hint: "choose another name; to drill that cluster: firedrill run --target kind:NAME",
  },
  {
    pattern: /port is already allocated|address already in use/i,
    code: "PORT_TAKEN",
    message: () => "a port that the configuration asks for is in use",
    hint: "leave apiServerPort and extraPortMappings out, or choose other ports",
  },
  {
    pattern:
      /(?:unable|failed) to decode config|unknown apiVersion|invalid configuration|error parsing|error unmarshaling/i,
    code: "USAGE",
    message: () => "kind does not accept the configuration file",
    hint: "check it with: kind create cluster --config FILE",
  },
];

/** Explains a failed `kind create cluster` from its full `stderr`. */
export function explainCreateFailure(
  name: string,
  image: string | null,
  stderr: string,
): FiredrillError {
  for (const { pattern, code, message, hint } of KNOWN_FAILURES) {
    const match = pattern.exec(stderr);
    if (match !== null)
      return createError(
        code,
        say`kind cluster "${name}" did not come up: ${message(name, match, image)}`,
        hint,
      );
  }
  const line = /^ERROR: (.*)$/m.exec(stderr)?.[1] ?? stderr.trim().split("\n").at(-1) ?? "";
  return createError(
    "TARGET_FAILED_TO_START",
    say`kind cluster "${name}" did not come up: ${line === "" ? "kind said nothing" : line}`,
    say`for the full output, run: kind create cluster --name ${name} --retain`,
  );
}
