// The environment of a user's command: its folder, and variables that point kubectl, helm and
// etcdctl at the run's target. File paths come from the currently open target, so they still exist
// for an undo that runs later or elsewhere.

import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { createError } from "../core/errors.ts";
import { etcdctlTls } from "../core/etcd/etcdctl.ts";
import type { KubeConnection } from "../core/kube/client.ts";
import type { Surroundings } from "../core/target/surroundings.ts";
import type { Connection } from "../core/target/target.ts";
import { say } from "../text/say.ts";
import { sha256 } from "../util/digest.ts";
import { writeFileAtomic } from "../util/files/atomic-file.ts";
import type { ToolOptions } from "./exec.ts";
import { etcdToolEnv } from "./tool-env.ts";

/** The target details that commands need. */
export interface CommandAccess {
  readonly connection: () => Connection;
  /** Private folder of the target on this machine. */
  readonly dir: string;
}

/** A command's working directory and environment. */
export interface CommandPlace extends Disposable {
  readonly options: Pick<ToolOptions, "cwd" | "env" | "pathFirst">;
  /** The settings to journal. Contains file names, never their content. */
  readonly shown: { readonly folder: string; readonly variables: Readonly<Record<string, string>> };
}

type Variables = Readonly<Record<string, string>>;

/**
 * Variables that would override KUBECONFIG, grouped by consumer: client-go, helm, Terraform
 * providers, Ansible. In a pod, client-go falls back to the surrounding cluster.
 */
const OTHER_CLUSTERS: readonly string[] = [
  ...withPrefix("KUBERNETES", ["MASTER", "SERVICE_HOST", "SERVICE_PORT"]),
  ...withPrefix("HELM", [
    "KUBEAPISERVER",
    "KUBEASGROUPS",
    "KUBEASUSER",
    "KUBECAFILE",
    "KUBECONTEXT",
    "KUBETOKEN",
  ]),
  ...withPrefix("KUBE", [
    "CONFIG_PATH",
    "CONFIG_PATHS",
    "CTX",
    "CTX_AUTH_INFO",
    "CTX_CLUSTER",
    "HOST",
    "TOKEN",
    "USER",
    "PASSWORD",
  ]),
  ...withPrefix("K8S_AUTH", ["API_KEY", "CONTEXT", "HOST", "KUBECONFIG", "PASSWORD", "USERNAME"]),
];

function withPrefix(prefix: string, names: readonly string[]): readonly string[] {
  return names.map((name) => `${prefix}_${name}`);
}

/** Makes kubectl and helm fail with this context name instead of reaching some other cluster. */
const NO_KUBERNETES =
  "apiVersion: v1\nkind: Config\ncurrent-context: this-target-has-no-kubernetes\n";
const NO_ETCD = "unix:///this-target-has-no-etcd";

/**
 * Builds a command's environment. A record without surroundings inherits the
 * calling process's.
 */
export function commandPlace(
  surroundings: Surroundings | undefined,
  argv: readonly string[],
  access: CommandAccess,
): CommandPlace | null {
  if (surroundings === undefined) return null;
  const variables: Variables = {
    ...surroundings.variables,
    ...kubeVariables(surroundings, access),
    ...etcdVariables(argv, surroundings.folder, access.connection()),
  };
  const own = surroundings.kubeconfig === null;
  const unset = Object.fromEntries((own ? OTHER_CLUSTERS : []).map((name) => [name, undefined]));
  // If the folder is gone, use an empty one. An undo that needs no playbook file still works, and
  // one that does can't pick up an unrelated file.
  const exists = existsSync(surroundings.folder);
  const folder = exists ? surroundings.folder : mkdtempSync(join(tmpdir(), "firedrill-command-"));
  return {
    options: {
      cwd: folder,
      env: { ...etcdToolEnv(), ...unset, ...variables },
      pathFirst: surroundings.path,
    },
    shown: { folder, variables },
    [Symbol.dispose]: () => {
      if (!exists) rmSync(folder, { recursive: true, force: true });
    },
  };
}

/**
 * The same environment as a single argv, for callers that don't support surroundings. Values are
 * passed as arguments, never in a shell string.
 */
export function surroundedArgv(
  surroundings: Surroundings,
  argv: readonly string[],
  access: CommandAccess,
): readonly string[] {
  using place = commandPlace(surroundings, argv, access);
  const changes = Object.entries(place?.options.env ?? {});
  const unset = changes.flatMap(([name, value]) => (value === undefined ? ["-u", name] : []));
  const set = changes.flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${value}`]));
  const inFolder = ["sh", "-c", 'cd "$1" && shift && exec "$@"', "sh", surroundings.folder];
  return ["env", ...unset, `PATH=${surroundings.path}`, ...set, ...inFolder, ...argv];
}

function kubeVariables(
  { kubeconfig }: Surroundings,
  { connection, dir }: CommandAccess,
): Variables {
  if (kubeconfig === "") return {};
  if (kubeconfig !== null) {
    if (kubeconfig.split(delimiter).some((file) => existsSync(file)))
      return { KUBECONFIG: kubeconfig };
    throw createError(
      "KUBECONFIG_INVALID",
      say`this run used the kubeconfig "${kubeconfig}", which no longer exists`,
      say`restore the kubeconfig, or run firedrill recover on the machine where the run was started`,
    );
  }
  const { kube } = connection();
  if (kube !== null) return { KUBECONFIG: withContext(kube, dir) };
  const file = join(dir, "no-kubernetes.kubeconfig");
  if (!existsSync(file)) writeFileAtomic(file, NO_KUBERNETES, 0o600);
  return { KUBECONFIG: file };
}

/**
 * kubectl has no variable for a context, but takes the current one from the first file that sets
 * it.
 */
function withContext({ kubeconfig, context }: KubeConnection, dir: string): string {
  if (
    context === null ||
    /^current-context: "?([^"\s]+)"?$/m.exec(scriptText(kubeconfig))?.[1] === context
  )
    return kubeconfig;
  const file = join(dir, `context-${sha256(context).slice(0, 12)}.kubeconfig`);
  writeFileAtomic(
    file,
    JSON.stringify({ apiVersion: "v1", kind: "Config", "current-context": context }),
    0o600,
  );
  return `${file}${delimiter}${kubeconfig}`;
}

function etcdVariables(
  argv: readonly string[],
  folder: string,
  { members, tls }: Connection,
): Variables {
  const variables = {
    ENDPOINTS: members.length === 0 ? NO_ETCD : members.map(({ clientUrl }) => clientUrl).join(","),
    ...etcdctlTls(tls),
  };
  // etcdctl refuses to run if both a flag and its variable are set, so the command's own flags win.
  const text = [argv.join(" "), ...argv.map((word) => scriptText(resolve(folder, word)))]
    .join("\n")
    .replaceAll("\\\n", " ");
  const hasFlag = (name: string): boolean =>
    new RegExp(`etcdctl\\b[^\\n;|&]*\\s--${name.toLowerCase()}[=\\s]`).test(text);
  return Object.fromEntries(
    Object.entries(variables).flatMap(([name, value]) =>
      hasFlag(name) ? [] : [[`ETCDCTL_${name}`, value]],
    ),
  );
}

const MAX_SCRIPT_BYTES = 256 * 1024;

/** The text of a script named on the command line. Empty for anything but a small file. */
function scriptText(file: string): string {
  try {
    const { size } = statSync(file);
    return size > MAX_SCRIPT_BYTES ? "" : readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
