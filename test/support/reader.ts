// A reader of the docs, who pastes their commands into a shell. test/integration/repository/documented-commands.test.ts
// checks that none is left out.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, expect, onTestFinished, type RunnerTask } from "vitest";
import { parse } from "yaml";
import { type Cli, FIREDRILL } from "../e2e/support/cli.ts";
import { claimedCommands, type Scope, selectCommands } from "./documented-commands.ts";

interface Options {
  /** The reader's own paths, names and IDs, by the text that they replace. */
  readonly values?: Readonly<Record<string, string>>;
  /** The expected exit code, 0 by default. */
  readonly code?: number;
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/**
 * Returns the output. `page` and `part` must be string literals, because they are also read from
 * the test's source.
 */
type Run = (page: string, part: string, options?: Options) => Promise<string>;

export interface Reader {
  readonly home: string;
  /** Runs the command that contains `part`. */
  readonly runLine: Run;
  /** Runs that command's whole block in one shell. `code` applies to its last command. */
  readonly runBlock: Run;
  /** Runs a script of the test's own in the same surroundings. */
  readonly shell: (script: string, options?: Omit<Options, "values">) => Promise<string>;
  /**
   * Installs a kubeconfig with its first context under each of these names. The first name is
   * current.
   */
  readonly useCluster: (kubeconfig: string, ...contexts: readonly string[]) => void;
  readonly useSshConfig: (file: string) => void;
}

/** Fixes the seed, as `tempCli` does. */
const LAUNCHER = `#!/bin/sh
case "$* " in
*" --seed"* | *" --plan"*) ;;
"run "* | "plan "* | "demo "*) set -- "$@" --seed 1 ;;
esac
exec "${FIREDRILL.join('" "')}" "$@"
`;

/** No test expects this exit code, so a block that ends early always fails. */
const ENDED_EARLY = 99;

const succeeded = new Set<string>();

function hasPassed(task: RunnerTask): boolean {
  return task.type === "suite" ? task.tasks.every(hasPassed) : task.result?.state === "pass";
}

// A call that is never reached would otherwise count as a test of its command.
afterEach(({ task: { file } }) => {
  if (!hasPassed(file)) return;
  const unreached = claimedCommands(file.filepath).filter((command) => !succeeded.has(command));
  expect(unreached, "documented commands that this file names but never ran").toEqual([]);
});

function substitute(script: string, values: Options["values"] = {}): string {
  return Object.entries(values).reduce((text, [written, own]) => {
    expect(text).toContain(written);
    expect(own, "a value must not add arguments").toMatch(/^[^\s-]\S*$/);
    expect(written, "a value must not replace options").not.toMatch(/(^|\s)-/);
    return text.replaceAll(written, own);
  }, script);
}

/** Ends the script at the first failure, which `bash -e` ignores on the left of &&. */
function joinCommands(commands: readonly string[]): string {
  return commands
    .map((command, index) =>
      index === commands.length - 1 || command.endsWith(" &")
        ? command
        : `${command} || exit ${ENDED_EARLY}`,
    )
    .join("\n");
}

async function runShell(script: string, { code = 0, cwd, env }: Options): Promise<string> {
  const child = spawn("bash", ["-eo", "pipefail", "-c", script], {
    cwd,
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  onTestFinished(() => {
    if (child.pid !== undefined && child.exitCode === null && child.signalCode === null)
      process.kill(-child.pid, "SIGKILL");
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => (output += text));
  await once(child, "close");
  expect(child.exitCode, `${script}\n${output}`).toBe(code);
  return output;
}

/**
 * The reader works in `dir` and has a home of its own, so no command sees the keys or clusters of
 * the user who runs the tests.
 */
export function createReader(
  { dir, env: base }: Pick<Cli, "dir" | "env">,
  more: NodeJS.ProcessEnv = {},
): Reader {
  const home = join(dir, "reader");
  const write = (name: string, text: string, mode = 0o600): void => {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), text, { mode });
  };
  write("bin/firedrill", LAUNCHER, 0o755);
  const inherited = Object.entries(base).filter(
    ([name]) => !/^(KUBECONFIG|SSH_AUTH_SOCK|XDG_|npm_)/.test(name),
  );
  const env = {
    ...Object.fromEntries(inherited),
    HOME: home,
    PATH: `${home}/bin:${base["PATH"]}`,
    ...more,
  };
  const shell: Reader["shell"] = (script, options) =>
    runShell(script, { cwd: dir, ...options, env: { ...env, ...options?.env } });
  const run =
    (scope: Scope): Run =>
    async (page, part, options) => {
      const commands = selectCommands(page, part, scope);
      const output = await shell(substitute(joinCommands(commands), options?.values), options);
      for (const command of commands) succeeded.add(`${page}: ${command}`);
      return output;
    };
  return {
    home,
    shell,
    runLine: run("Line"),
    runBlock: run("Block"),
    useCluster: (kubeconfig, ...names) => {
      const config = parse(readFileSync(kubeconfig, "utf8")) as {
        readonly contexts: readonly object[];
      };
      const contexts = names.map((name) => ({ ...config.contexts[0], name }));
      write(".kube/config", JSON.stringify({ ...config, contexts, "current-context": names[0] }));
    },
    useSshConfig: (file) => {
      write(".ssh/config", readFileSync(file, "utf8"));
      // OpenSSH takes the home from /etc/passwd and ignores HOME.
      write(
        "bin/ssh",
        `#!/bin/sh\nPATH="${base["PATH"]}" exec ssh -F "${home}/.ssh/config" "$@"\n`,
        0o755,
      );
    },
  };
}
