// Usage: node scripts/record-tools.ts PROGRAM...
// Records the commands and flags of etcd, etcdctl, etcdutl, kubectl or kubeadm in
// src/features/runbooks/tools.json. Name older releases first.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import {
  type Commands,
  compareVersions,
  listReleases,
  minorOf,
  type Release,
  type ToolTable,
} from "../src/features/runbooks/tool-table.ts";

const FILE = new URL("../src/features/runbooks/tools.json", import.meta.url);
const VERSION_ARGS: Record<string, string> = {
  etcd: "--version",
  kubectl: "version --client",
  kubeadm: "version -o short",
};

/** Flags that no help lists. Each is tried, as is every flag that the release before had. */
const HIDDEN: readonly (readonly [RegExp, string])[] = [
  [
    /^kubectl (annotate|apply|autoscale|create|edit|expose|label|patch|replace|run|scale|set (image|resources|selector|serviceaccount))$/,
    "--record",
  ],
  [/^kubectl apply$/, "--prune-whitelist= --applyset="],
  [/^kubectl drain$/, "--delete-local-data"],
  [/^kubectl get$/, "--use-openapi-print-columns"],
  [
    /^kubectl run$/,
    "--filename= -f= --kustomize= -k= --recursive -R --force --grace-period= --timeout= --wait --cascade",
  ],
  [
    /^kubeadm$/,
    "--alsologtostderr --logtostderr --log-dir= --log-backtrace-at= --stderrthreshold= --log-flush-frequency= --vmodule= --version",
  ],
  [
    /^kubeadm (token list|config images list|certs check-expiration|upgrade plan)$/,
    "--experimental-output=",
  ],
  [
    /^etcd$/,
    "--version --config-file= --unsafe-no-fsync --client-cert-file= --client-key-file= --peer-client-cert-file= --peer-client-key-file=",
  ],
  [
    /^etcd$/,
    "--experimental-memory-mlock --memory-mlock --experimental-enable-lease-checkpoint-persist --log-output= --debug",
  ],
];

function ask(program: string, args: string): string {
  // An empty PATH keeps kubectl's plugins out of its help.
  const env = { PATH: "", KUBECONFIG: "/dev/null", GOGC: "off" };
  const { stdout, stderr, error } = spawnSync(resolve(program), args.trim().split(/ +/), {
    encoding: "utf8",
    env,
    timeout: 120_000,
  });
  if (error) throw error;
  return stdout + stderr;
}

function readFlags(tool: string, help: string): readonly string[] {
  const list =
    tool === "etcd"
      ? help
      : help.slice(help.search(/^(?:(?:global )?(?:flags|options):|The following options)/im));
  return [...list.matchAll(/^(?: {2,8}|\t *)(?:(-\w), )?(--[\w-]+)(.*)/gm)].flatMap(
    ([, short, long = "", rest = ""]) => {
      const isSwitch =
        /^(?:$|\s\s|\t|(?: \w+)?\[=|[= ]'?(?:true|false))/.test(rest) ||
        /^--(?:dry-run|cascade|validate)$/.test(long);
      return [long, ...(short ? [short] : [])].map((flag) => (isSwitch ? flag : `${flag}=`));
    },
  );
}

function readChildren(help: string): readonly string[] {
  const lists = [
    ...help.matchAll(
      /^[A-Z][\w ]*?ommands(?: \(\w+\))?:\n(?:[ \t].*\n)+|^COMMANDS:\n(?:[ \t].*\n)+/gm,
    ),
  ].join("");
  return [...lists.matchAll(/^(?: {2}|\t)([a-z][\w-]*(?:\.conf)?)/gm)].map(([, name = ""]) => name);
}

function record(program: string, before: Commands): Commands {
  const tool = basename(program);
  const commands = new Map<string, string>();
  const queue = new Set([
    "",
    ...[...before].filter(([, flags]) => !flags.startsWith(">")).map(([command]) => command),
  ]);
  for (const command of queue) {
    const title = `${tool} ${command}`.trim();
    const help = ask(program, `${command} --help`);
    // An unknown command prints its parent's help.
    if (command !== "" && !new RegExp(`^usage:\\s+${title}\\s`, "im").test(help)) continue;
    const options = command === "" && tool.endsWith("ctl") ? ask(program, "options") : "";
    const global = commands.get("")?.split(" ") ?? [];
    const listed = [...readFlags(tool, help), ...readFlags(tool, options)];
    const hidden = [
      before.get(command) ?? "",
      ...HIDDEN.filter(([pattern]) => pattern.test(title)).map(([, flags]) => flags),
    ]
      .flatMap((flags) => flags.split(" "))
      .filter((flag) => flag !== "" && ![...listed, ...global].includes(flag));
    const accepted = [...new Set(hidden)].filter(
      (flag) =>
        !/unknown (?:shorthand )?flag|provided but not defined/.test(
          ask(program, `${command} ${flag.replace("=", "")}=1 --help`),
        ),
    );
    commands.set(
      command,
      [...new Set([...listed, ...accepted])]
        .filter((flag) => !global.includes(flag))
        .sort()
        .join(" "),
    );
    for (const alias of /^Aliases:\n\s*(.*)/m.exec(help)?.[1]?.split(", ").slice(1) ?? [])
      commands.set(command.replace(/\S+$/, alias), `>${command}`);
    for (const child of readChildren(help))
      if (!/^(?:help|completion)$/.test(child)) queue.add(`${command} ${child}`.trim());
  }
  return commands;
}

function differences(
  { commands }: Release,
  before: Commands = new Map(),
): Record<string, string | null> {
  const changed = [...new Set([...before.keys(), ...commands.keys()])].filter(
    (command) => before.get(command) !== commands.get(command),
  );
  return Object.fromEntries(
    changed.sort().map((command) => [command, commands.get(command) ?? null]),
  );
}

const readTable = (): ToolTable => JSON.parse(readFileSync(FILE, "utf8")) as ToolTable;

for (const program of process.argv.slice(2)) {
  const tool = basename(program);
  const version = /\d+\.\d+\.\d+/.exec(ask(program, VERSION_ARGS[tool] ?? "version"))?.[0];
  if (version === undefined) throw new Error(`"${program}" doesn't print its version`);
  const others = listReleases(tool, readTable()).filter(
    (one) => minorOf(one.version) !== minorOf(version),
  );
  const commands = record(
    program,
    others.findLast((one) => compareVersions(one.version, version) < 0)?.commands ?? new Map(),
  );
  const releases = [...others, { version, commands }].sort((a, b) =>
    compareVersions(a.version, b.version),
  );
  const entries = releases.map(
    (one, index) => [one.version, differences(one, releases[index - 1]?.commands)] as const,
  );
  writeFileSync(
    FILE,
    `${JSON.stringify({ ...readTable(), [tool]: Object.fromEntries(entries) }, null, 2)}\n`,
  );
  process.stdout.write(`${tool} ${version}: ${commands.size} commands\n`);
}
