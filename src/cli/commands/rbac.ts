// The command `firedrill rbac`: print the minimum RBAC roles for playbooks or a check.

import type { Io } from "../../app/io.ts";
import { loadPlaybooks } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { createError } from "../../core/errors.ts";
import { confinePermissions } from "../../core/kube/confine.ts";
import { NAMESPACE_NAME, NODE_POD_DEFAULTS } from "../../core/kube/node-pods.ts";
import type { Permission } from "../../core/kube/permission.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import { requiredCapabilities } from "../../core/target/playbook-needs.ts";
import { CAPABILITIES, type Capability } from "../../core/target/target.ts";
import { featureCommandParts } from "../../features/joined/command-parts.ts";
import type { AskedPermission } from "../../runner/guards/permissions.ts";
import { messageText, say } from "../../text/say.ts";
import {
  type CommandHelp,
  type ParsedOptions,
  parseOptions,
  SET_OPTION,
  usage,
} from "../command.ts";
import { NODES_BY_OPTIONS, nodesByFlags } from "../nodes-by.ts";
import { expectPositionals, setFlags } from "../parse-flags.ts";
import type { Subject } from "../rbac/role-manifest.ts";
import { roleNotes } from "../rbac/role-notes.ts";

const READERS = featureCommandParts
  .flatMap(({ reader }) => reader ?? [])
  .toSorted((a, b) => (a.option.flag < b.option.flag ? -1 : 1));
const READER_FLAGS = READERS.map(({ option }) => option.flag);

export const help: CommandHelp = {
  name: "rbac",
  printsData: true,
  usage: ["[options]", ...READER_FLAGS.map((flag) => `[--${flag}]`), "[PLAYBOOK...]"].join(" "),
  intro:
    "Prints the minimum RBAC roles that playbooks need, with the reason for each rule. It " +
    "doesn't contact a cluster.",
  details:
    "Applying the roles replaces earlier ones with the same --name, so list all playbooks in " +
    "one command. `firedrill run` checks the same permissions before it changes anything, " +
    "and lists any that are missing.",
  groups: {
    Roles: [...READER_FLAGS, "name", "auto-undo", "set"],
    Bindings: ["service-account", "user", "group"],
    "Node access": ["ssh", "nodes-by", "node-namespace", "sudoers"],
  },
  options: [
    ...READERS.map(({ option }) => option),
    { flag: "name", value: "NAME", description: "the name of the roles", default: "firedrill" },
    {
      flag: "service-account",
      value: "NAMESPACE/NAME",
      description: "create this service account and its namespace, and bind the roles to it",
    },
    { flag: "user", value: "NAME", description: "bind the roles to this user" },
    { flag: "group", value: "NAME", description: "bind the roles to this group" },
    {
      flag: "ssh",
      description: "assume SSH access to the nodes, which adds the checks of etcd's data",
      default: "when a playbook needs the nodes",
    },
    ...NODES_BY_OPTIONS,
    {
      flag: "auto-undo",
      value: "NAMESPACE",
      description: "include the permissions that the profile's autoUndo needs in this namespace",
    },
    {
      flag: "sudoers",
      value: "USER",
      description: "print the sudoers line for this SSH user instead of roles",
    },
    SET_OPTION,
    {
      flag: "json",
      description: "print the objects, and the reason for each rule, as JSON",
    },
  ],
  examples: [
    {
      line: "firedrill rbac workloads/pod-loss --service-account firedrill/runner | kubectl apply -f -",
      what: "an account that can run this playbook, and no other",
    },
    {
      line: "firedrill rbac workloads/pod-loss workloads/dns-outage --set workloads/pod-loss.namespace=shop --group sre",
      what: "two playbooks, with a parameter for only one of them",
    },
    {
      line: "firedrill rbac nodes/kubelet-stop --nodes-by pod --group sre",
      what: "with the namespace and the roles for privileged pods",
    },
    {
      line: "firedrill rbac --check --name firedrill-check",
      what: "a read-only role for a weekly check",
    },
    {
      line: "firedrill rbac etcd/leader-crash --sudoers ops",
      what: "for a file in /etc/sudoers.d on every node",
    },
  ],
  exitCodes: [
    [0, "printed"],
    [2, "a bad playbook or command line"],
  ],
};

/** Capabilities served by the API or this machine. All others need node access. */
const WITHOUT_NODES: ReadonlySet<Capability> = new Set<Capability>([
  "kube",
  "command",
  "operator",
  "backup",
]);

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const readers = READERS.filter(({ option }) => options.on(option.flag));
  expectPositionals(help, options, readers.length > 0 ? 0 : 1, Number.POSITIVE_INFINITY);
  const subject = parseSubject(options);
  const { by: way, namespace = NODE_POD_DEFAULTS.namespace } = nodesByFlags(options);
  const byPod = way === "pod";
  if (byPod && options.on("ssh"))
    throw usage(help, say`"--${"nodes-by pod"}" and "--${"ssh"}" can't be used together`);
  const registry = await loadRegistry();
  const json = options.on("json");
  const playbooks = await loadPlaybooks(io, options.positionals, registry, setFlags(options), json);
  if (playbooks === null) return EXIT.usage;
  const onNodes = reasonsForNodes(playbooks, registry);
  const user = options.text("sudoers");
  if (user !== undefined) {
    const { sudoersFile } = await import("../../targets/profile/sudoers.ts");
    const text = sudoersFile(user, onNodes);
    io.stdout.write(json ? `${JSON.stringify({ sudoers: text, needs: onNodes })}\n` : text);
    return EXIT.passed;
  }
  const [
    { drillPermissions, EVERY_RUN, requiredPermissions },
    { leasePermissions },
    { clientPathPermissions },
    { findType },
    { rolesFor },
    { buildRoleManifest, manifestYaml, plainObjects, privilegedNamespace },
  ] = await Promise.all([
    import("../../runner/guards/permissions.ts"),
    import("../../runner/node-leases/scope.ts"),
    import("../../runner/client-paths/permissions.ts"),
    import("../../targets/index.ts"),
    import("../rbac/roles.ts"),
    import("../rbac/role-manifest.ts"),
  ]);
  const own = async (purpose: "run" | "look"): Promise<readonly Permission[]> =>
    (await findType("cluster")?.permissions?.(purpose)) ?? [];
  const undoNamespace = autoUndoFlag(options);
  const { podPermissions, undoPodPermissions } = await import(
    "../../targets/profile/permissions.ts"
  );
  const etcd = !byPod && (way === "ssh" || options.on("ssh") || onNodes.length > 0);
  const by = (who: string, all: readonly Permission[]): readonly AskedPermission[] =>
    all.map((each) => ({ ...each, by: who }));
  const onCluster = playbooks.filter((playbook) => !isOffCluster(playbook, registry));
  const reads = await Promise.all(
    readers.map(async ({ who, loadPermissions }) =>
      by(who, [...(await loadPermissions()), ...(await own("look"))]),
    ),
  );
  const ofEveryRun = by(EVERY_RUN, await own("run"));
  const asked = [
    ...onCluster.flatMap((playbook) => requiredPermissions(playbook, registry, etcd)),
    ...onCluster.flatMap((playbook) => by("node leases", leasePermissions(playbook, registry))),
    ...onCluster.flatMap(clientPathPermissions),
    ...playbooks
      .filter((playbook) => !onCluster.includes(playbook))
      .flatMap((playbook) => drillPermissions(playbook, registry)),
    ...onCluster.flatMap(({ namespaces }) => confinePermissions(ofEveryRun, namespaces)),
    ...(byPod ? by("nodes by pod", podPermissions(namespace)) : []),
    ...(undoNamespace === undefined ? [] : by("autoUndo", undoPodPermissions(undoNamespace))),
    ...reads.flat(),
  ];
  const [roles, name] = [rolesFor(asked), options.text("name") ?? "firedrill"];
  const objects = [
    ...(byPod ? [privilegedNamespace(namespace)] : []),
    ...buildRoleManifest(roles, name, subject).filter(
      ({ kind, metadata }) => !byPod || kind !== "Namespace" || metadata.name !== namespace,
    ),
  ];
  for (const note of [
    ...commandNotes(playbooks, registry),
    ...roleNotes(playbooks, setFlags(options), roles, name),
  ])
    io.stderr.write(`note: ${messageText(note)}\n`);
  if (json) {
    const rules = objects.flatMap(({ kind, metadata, rules: all = [] }) =>
      all.map((each) => ({ role: { kind, ...metadata }, ...each })),
    );
    io.stdout.write(`${JSON.stringify({ objects: plainObjects(objects), rules })}\n`);
  } else io.stdout.write(manifestYaml(objects));
  return EXIT.passed;
}

function autoUndoFlag(options: ParsedOptions): string | undefined {
  const namespace = options.text("auto-undo");
  if (namespace === undefined || NAMESPACE_NAME.test(namespace)) return namespace;
  throw usage(help, say`--auto-undo "${namespace}" is not a valid namespace`);
}

function parseSubject(options: ParsedOptions): Subject | null {
  const given = (["service-account", "user", "group"] as const).flatMap((flag) => {
    const name = options.text(flag);
    return name === undefined ? [] : [{ flag, name }];
  });
  const [first, second] = given;
  if (second !== undefined)
    throw usage(help, say`"--${first?.flag ?? ""}" and "--${second.flag}" can't be used together`);
  if (first === undefined) return null;
  if (first.flag !== "service-account")
    return { kind: first.flag === "user" ? "User" : "Group", name: first.name };
  const [namespace = "", name = "", ...more] = first.name.split("/");
  const isName = (text: string): boolean => NAMESPACE_NAME.test(text);
  if (more.length === 0 && isName(namespace) && isName(name))
    return { kind: "ServiceAccount", namespace, name };
  throw createError(
    "USAGE",
    say`"${first.name}" is not the name of a service account`,
    say`use the form NAMESPACE/NAME, for example: --service-account firedrill/runner`,
  );
}

/** Whether the playbook runs only on this machine and needs at most a backup from a cluster. */
function isOffCluster(playbook: Playbook, registry: Registry): boolean {
  const needs = requiredCapabilities(playbook, registry).flatMap((part) => part.needs);
  return needs.length > 0 && needs.every((capability) => capability === "backup");
}

/** One phrase for each playbook part that needs node access. */
function reasonsForNodes(playbooks: readonly Playbook[], registry: Registry): readonly string[] {
  const parts = playbooks.flatMap((playbook) => requiredCapabilities(playbook, registry));
  const reasons = parts.flatMap(({ part, id, needs }) => {
    const taken = needs
      .filter((capability) => !WITHOUT_NODES.has(capability))
      .map((capability) => messageText(CAPABILITIES[capability]));
    return taken.length === 0 ? [] : [`${part} "${id}": ${taken.join("; ")}`];
  });
  return [...new Set(reasons)];
}

/** The needs of a playbook's own commands can't be known beforehand. */
function commandNotes(playbooks: readonly Playbook[], registry: Registry): readonly string[] {
  const running = playbooks.filter((playbook) =>
    requiredCapabilities(playbook, registry).some(({ needs }) => needs.includes("command")),
  );
  return running.map(
    ({ name }) => `"${name}" runs custom commands: also grant the API permissions that they need`,
  );
}
