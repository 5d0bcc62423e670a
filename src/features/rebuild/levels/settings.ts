// Compares the API servers of the copy, a cluster rebuilt from a backup, with the original's: their
// flags, and the files that those name with the ones in the kit (the saved keys and configuration).
// Values may be secret, so only the flags' names are reported.

import type { AnyObject } from "../../../core/kube/api-signs.ts";
import { queryNode } from "../../../nodes/access/run-script.ts";
import { joinNames, joinTexts } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { sha256 } from "../../../util/digest.ts";
import { reading } from "../../backups/core/rebuild.ts";
import { type ApiSetting, nodeAddresses } from "../../backups/nodes/layouts/blueprint.ts";
import type { NewNode } from "../new-nodes/new-nodes.ts";
import { callNodeFunction } from "../new-nodes/stock.ts";
import { type CheckContext, type Checked, final, listNewNodes } from "./checks.ts";

interface Server {
  readonly node: NewNode;
  /** The folder on the node that the server sees as its root. */
  readonly root: string;
  readonly settings: readonly ApiSetting[];
}

/** Flags that decide who gets in, and what they may do. */
const ACCESS_FLAG =
  /admission|(^|-)auth(entication|orization)?(-|$)|^(oidc|requestheader)-|^(client-ca-file|api-audiences|service-account-(key-file|lookup))$/;
/** Lists whose order means nothing. Elsewhere it counts: tokens get the first issuer. */
const SET_FLAG =
  /^((en|dis)able-admission-plugins|feature-gates|runtime-config|tls-cipher-suites|api-audiences|cors-allowed-origins|oidc-(signing-algs|required-claim)|requestheader-allowed-names)$/;

const DIFFERENCE_TEXT = {
  added: (nodes: Text, flags: Text) =>
    say`the API server on ${nodes} has ${flags}, which the original did not have`,
  leftOut: (nodes: Text, flags: Text) =>
    say`the API server on ${nodes} lacks ${flags}, which you must set yourself because of a secret or an old address`,
  absent: (nodes: Text, flags: Text) => say`the API server on ${nodes} lacks ${flags}`,
  value: (nodes: Text, flags: Text) =>
    say`the API server on ${nodes} has a different value for ${flags}`,
  file: (nodes: Text, flags: Text) =>
    say`the API server on ${nodes} reads a file that differs from the kit's for ${flags}`,
  unread: (nodes: Text, flags: Text) => say`could not read the file for ${flags} on ${nodes}`,
} as const;

interface Difference {
  readonly node: string;
  readonly name: string;
  readonly kind: keyof typeof DIFFERENCE_TEXT;
}

export async function checkSettings(context: CheckContext): Promise<Checked> {
  const { api, copy, ignore } = context;
  const { apiSettings } = copy.distribution.blueprint;
  const wanted = Map.groupBy(apiSettings, ({ name }) => name);
  const registered = await listNewNodes(api, copy);
  const differences: Difference[] = [];
  const added: ApiSetting[] = [];
  for (const node of copy.nodes.slice(0, 2)) {
    const server = await readServer(context, node, registered);
    if (server === null)
      return reading("unknown", say`no running API server was found on ${node.name}`);
    for (const [name, uses] of Map.groupBy(server.settings, (flag) => flag.name)) {
      if (wanted.has(name)) continue;
      if (ACCESS_FLAG.test(name) && !uses.every(({ isDefault }) => isDefault))
        differences.push({ node: node.name, name, kind: "added" });
      else added.push(...uses);
    }
    for (const [name, before] of wanted) {
      const kind = await compareFlag(context, before, server);
      if (kind !== null) differences.push({ node: node.name, name, kind });
    }
  }
  if (differences.length > 0) return judgeDifferences(differences, ignore);
  const leftOut = apiSettings.filter(({ isLeftOut }) => isLeftOut);
  const compared = wanted.size - new Set(leftOut.map(({ name }) => name)).size;
  const notes = [
    say`both API servers match the original in ${counted(compared, "flag")} and the files that those name`,
    added.length > 0 && say`only the copy has ${listFlags(added)}`,
    leftOut.length > 0 &&
      say`not compared, because of a secret or an old address: ${listFlags(leftOut)}`,
  ];
  return reading(
    "yes",
    joinTexts(
      notes.filter((note) => note !== false),
      ";",
    ),
  );
}

async function readServer(
  { copy: { distribution }, signal }: CheckContext,
  node: NewNode,
  registered: readonly AnyObject[],
): Promise<Server | null> {
  const object = registered.find((each) =>
    nodeAddresses([each]).some((address) => [node.address, node.hostName].includes(address)),
  );
  if (object === undefined) return null;
  const what = say`reading the API server's flags`;
  const printed = await callNodeFunction(node, distribution, ["print_api_server"], what, signal);
  const [root = "", ...words] = printed.split("\n");
  const settings = distribution.procedures.readApiSettings(words, object);
  return root === "" || settings === null ? null : { node, root, settings };
}

/** `before` has each use of one flag. A file may lie elsewhere, if its content is the same. */
async function compareFlag(
  { copy, signal }: CheckContext,
  before: readonly ApiSetting[],
  { node, root, settings }: Server,
): Promise<Difference["kind"] | null> {
  const now = settings.filter(({ name }) => name === before[0]?.name);
  if (now.length === 0) return before.every(({ isLeftOut }) => isLeftOut) ? "leftOut" : "absent";
  if (before.some(({ isLeftOut }) => isLeftOut))
    return now.length < before.length ? "leftOut" : null;
  const inKit = copy.files
    .filter(({ path }) => before.some(({ files }) => files.includes(path)))
    .flatMap((file) => copy.kit.get(file.inKit) ?? []);
  const paths = now.flatMap(({ files }) => files).map((path) => `${root}${path}`);
  if (inKit.length === 0 || paths.length === 0)
    return joinValues(before) === joinValues(now) ? null : "value";
  // One more file overrides the original's, or is trusted beside it.
  if (new Set(paths).size > before.flatMap(({ files }) => files).length) return "value";
  const { exitCode, stdout } = await queryNode(
    node,
    'sha256sum -- "$@"',
    paths,
    { timeoutMs: 60_000 },
    signal,
  );
  if (exitCode !== 0) return "unread";
  return inKit.every((bytes) => stdout.includes(sha256(bytes))) ? null : "file";
}

function joinValues(settings: readonly ApiSetting[]): string {
  const values = settings.map(({ value }) => value);
  if (!settings.every(({ name }) => SET_FLAG.test(name)))
    return values.filter((value, index) => value !== values[index - 1]).join();
  const items = values.flatMap((value) => value.split(","));
  const lastByKey = new Map(items.map((item) => [item.split("=")[0], item]));
  return [...lastByKey.values()].toSorted().join();
}

function judgeDifferences(all: readonly Difference[], ignore: readonly string[]): Checked {
  const open = all.filter(
    ({ name, kind }) => kind !== "leftOut" && !ignore.includes(`Flag ${name}`),
  );
  if (open.length === 0) return final(reading("warning", describeDifferences(all)));
  const certain = open.find(({ kind }) => kind !== "unread");
  if (certain === undefined) return reading("unknown", describeDifferences(open));
  const advice = say`restore the original's settings in your runbook, or accept an intended change with --ignore "${`Flag ${certain.name}`}"`;
  return final(reading("no", describeDifferences(open), advice));
}

/** Nodes that differ in the same way share a sentence. */
function describeDifferences(all: readonly Difference[]): Text {
  const nodesWith = ({ name, kind }: Difference): readonly string[] =>
    all.filter((each) => each.name === name && each.kind === kind).map(({ node }) => node);
  const groups = Map.groupBy(all, (each) => `${each.kind} ${nodesWith(each).join()}`);
  const sentences = [...groups.values()].flatMap((group) => {
    const [first] = group;
    return first === undefined
      ? []
      : [DIFFERENCE_TEXT[first.kind](joinNames(nodesWith(first)), listFlags(group))];
  });
  return joinTexts(sentences, ";");
}

function listFlags(flags: readonly { readonly name: string }[]): Text {
  return joinTexts([...new Set(flags.map(({ name }) => `--${name}`))]);
}
