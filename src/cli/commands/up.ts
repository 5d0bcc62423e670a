// The command `firedrill up`: start a local or kind cluster that keeps running.
import { resolve } from "node:path";
import type { Io } from "../../app/io.ts";
import { createTargetHost } from "../../app/target/open-target.ts";
import { requireSupportedType } from "../../app/target/platform.ts";
import { checkName, parseTarget } from "../../app/target/use-target.ts";
import { UPGRADE_FLAGS } from "../../core/application/deploy.ts";
import { createError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import type { StartRequest } from "../../core/target/target-type.ts";
import { targetTypes } from "../../targets/index.ts";
import { messageText, say } from "../../text/say.ts";
import { parseSize } from "../../util/size.ts";
import { type CommandHelp, type ParsedOptions, parseOptions } from "../command.ts";
import { DEPLOY_GROUPS, DEPLOY_OPTIONS, deployFlags } from "../deploy-flags.ts";
import { copyKubeconfig, requireOwnKubeconfig } from "../kubeconfig-file.ts";
import { expectPositionals, membersFlag, numberFlag } from "../parse-flags.ts";
import { KIND_OPTIONS, withKubernetesFlag } from "../target-flags.ts";

export const help: CommandHelp = {
  name: "up",
  usage: "[options]",
  intro:
    "Starts a local or kind cluster to run drills on. It keeps running until you delete it " +
    "with `firedrill down`.",
  details:
    "A local target has real etcd members with TLS, a supervisor, and a relay on every peer " +
    "link. A kind target runs in Docker and is marked as disposable. If Firedrill already " +
    "created a kind cluster of that name, it is reused.",
  groups: {
    Target: ["name", "config", "image", "kubeconfig"],
    ...DEPLOY_GROUPS,
    "Local etcd": ["members", "quota", "etcd-arg", "base-port"],
    "Local Kubernetes": [
      "with",
      "nodes",
      "etcd-binding",
      "bare",
      "api-server-arg",
      "controller-manager-arg",
      "scheduler-arg",
    ],
  },
  options: [
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description: "local or kind, or with a name: local:NAME, kind:NAME",
      default: "local",
    },
    {
      flag: "name",
      short: "n",
      value: "NAME",
      description: "its name, for --target local:NAME or kind:NAME",
      default: "lab",
    },
    ...KIND_OPTIONS,
    ...DEPLOY_OPTIONS,
    {
      flag: "members",
      value: "N",
      description: "the number of etcd members: 1, 3 or 5",
      default: "3",
    },
    {
      flag: "quota",
      value: "SIZE",
      description: "etcd's space quota, e.g. 16MiB; etcd-nospace needs a small one",
      default: "etcd's own, 2 GiB",
    },
    {
      flag: "etcd-arg",
      value: "ARG",
      multiple: true,
      description: "an extra argument for every etcd, e.g. --etcd-arg=--snapshot-count=1000",
    },
    {
      flag: "with",
      value: "kubernetes",
      description:
        "put a Kubernetes control plane on top: API servers, controller managers, schedulers, KWOK nodes",
    },
    {
      flag: "nodes",
      value: "N",
      description: "with kubernetes: how many nodes, 0 to 5000",
      default: "5",
    },
    {
      flag: "etcd-binding",
      value: "own|all",
      description:
        "with kubernetes: each API server talks to its own etcd member, as kubeadm does it, or to all",
      default: "own",
    },
    {
      flag: "bare",
      description: "with kubernetes: without the sample workloads (demo/web, demo/agent, CoreDNS)",
    },
    {
      flag: "kubeconfig",
      value: "FILE",
      description: "also write the kubeconfig to this file, unless it has other content",
    },
    {
      flag: "api-server-arg",
      value: "ARG",
      multiple: true,
      description: "an extra argument for every kube-apiserver",
    },
    {
      flag: "controller-manager-arg",
      value: "ARG",
      multiple: true,
      description: "an extra argument for every kube-controller-manager",
    },
    {
      flag: "scheduler-arg",
      value: "ARG",
      multiple: true,
      description: "an extra argument for every kube-scheduler",
    },
    {
      flag: "base-port",
      value: "PORT",
      description: "use ports from PORT on instead of random free ones",
    },
    { flag: "json", description: "print what was started as JSON" },
  ],
  examples: [
    { line: "firedrill up", what: "three members, called lab" },
    {
      line: "firedrill up --with kubernetes --kubeconfig lab.kubeconfig",
      what: "etcd and a control plane with three API servers",
    },
    {
      line: "firedrill up --target kind --config ha --name lab",
      what: "a kind cluster of three control planes and two workers, kind:lab",
    },
    {
      line: "firedrill up --target kind --config application --deploy ./chart",
      what: "a kind cluster with your application on it",
    },
    {
      line: "firedrill up --name five --members 5 --quota 64MiB",
      what: "five members with a small quota",
    },
  ],
  exitCodes: [
    [0, "up: everything answers"],
    [2, "the name is taken, a port is in use, or the command line is wrong"],
    [3, "it could not be started, and was cleaned up; or it is up, but --deploy failed"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const upgrade = UPGRADE_FLAGS.find((flag) =>
    args.some((arg) => arg.split("=")[0] === `--${flag}`),
  );
  if (upgrade !== undefined)
    throw createError(
      "USAGE",
      say`--${upgrade} only applies to firedrill run, which measures the upgrade`,
      say`start the cluster with --config application instead, then: firedrill run --target kind:NAME --upgrade-from OLD --deploy NEW suites/application`,
    );
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 0);
  const request = parseTarget(options.text("target"));
  const named = options.text("name");
  if (named !== undefined && request.name !== null && named !== request.name)
    throw createError(
      "USAGE",
      say`--target says "${request.name}", but --name says "${named}"`,
      say`give the name in only one of the two flags`,
    );
  const type = requireSupportedType({ type: request.type ?? targetTypes[0].type, name: "" });
  const { maker } = type;
  if (maker === null)
    throw createError(
      "USAGE",
      say`firedrill up can't create a ${type.type} target`,
      say`add an existing cluster instead: firedrill target add --help`,
    );
  const target = { type: type.type, name: checkName(request.name ?? named ?? "lab") };
  const known = new Set([...maker.flags, "target", "name", "json"]);
  const stray = help.options.find(({ flag }) => options.on(flag) && !known.has(flag));
  if (stray !== undefined)
    throw createError(
      "USAGE",
      say`--${stray.flag} doesn't apply to a ${type.type} target`,
      say`see: firedrill up --help`,
    );
  const wanted = startRequest(target.name, options, maker.flags.includes("with"));
  const kubeconfig = options.text("kubeconfig");
  if (kubeconfig !== undefined) requireOwnKubeconfig(io, target, kubeconfig);
  if (wanted.deploy !== undefined)
    (await import("../../app/target/require-no-run.ts")).requireNoRun(io, target);
  const started = await maker.start(
    createTargetHost(io, (what) => io.stderr.write(`${messageText(what)}\n`)),
    wanted,
    io.interrupted,
  );
  if (kubeconfig !== undefined && started.kubeconfig !== null)
    copyKubeconfig(io, target, started.kubeconfig, kubeconfig);
  if (options.on("json")) io.stdout.write(`${JSON.stringify(started.json)}\n`);
  else
    io.stdout.write(
      `${started.lines(kubeconfig === undefined ? null : resolve(io.cwd, kubeconfig)).join("\n")}\n`,
    );
  return EXIT.passed;
}

/** `layered` is true if Kubernetes is an optional add-on for this target type. */
function startRequest(name: string, options: ParsedOptions, layered: boolean): StartRequest {
  const quota = options.text("quota");
  const quotaBytes = quota === undefined ? null : parseSize(quota);
  if (quotaBytes === undefined)
    throw createError(
      "USAGE",
      say`--quota "${quota ?? ""}" is not a size with a unit`,
      say`for example: --quota 16MiB`,
    );
  return {
    name,
    members: membersFlag(options),
    quotaBytes,
    etcdArgs: options.list("etcd-arg"),
    kubernetes: layered ? kubernetesSpec(options) : null,
    basePort: numberFlag(options, "base-port", 1024, 65_000),
    config: options.text("config"),
    image: options.text("image"),
    deploy: deployFlags(options),
  };
}

const KUBERNETES_FLAGS = [
  "nodes",
  "etcd-binding",
  "kubeconfig",
  "api-server-arg",
  "controller-manager-arg",
  "scheduler-arg",
  "bare",
] as const;

function kubernetesSpec(options: ParsedOptions): StartRequest["kubernetes"] {
  if (!withKubernetesFlag(options)) {
    const stray = KUBERNETES_FLAGS.find(options.on);
    if (stray === undefined) return null;
    throw createError(
      "USAGE",
      say`--${stray} only applies to a target with Kubernetes`,
      say`add --with kubernetes`,
    );
  }
  const nodes = numberFlag(options, "nodes", 0, 5000);
  const etcd = options.text("etcd-binding");
  if (etcd !== undefined && etcd !== "own" && etcd !== "all")
    throw createError("USAGE", say`--etcd-binding must be "own" or "all", not "${etcd}"`);
  return {
    ...(nodes === undefined ? {} : { nodes }),
    ...(etcd === undefined ? {} : { etcd }),
    sample: !options.on("bare"),
    apiServerArgs: options.list("api-server-arg"),
    controllerManagerArgs: options.list("controller-manager-arg"),
    schedulerArgs: options.list("scheduler-arg"),
  };
}
