// What happened to the cluster, in the words of whoever was woken by it: "etcd leader m1 was killed". Read off the operations, which are in the journal.
import type { Op } from "../core/operations/index.ts";
import type { Messages } from "../text/messages.ts";

export interface Fault {
  readonly stepName: string;
  readonly victims: readonly string[];
  readonly breaks: readonly Op[];
  /** Who led etcd just before. */
  readonly leader: string | null;
  /** Voting members that the cluster had; 0 when nobody looked. */
  readonly members: number;
}

type Kind = keyof Messages["fold"]["fault"]["one"];

/** The fault, to stand after "after". A drill whose operations have no words here is called by its step's name. */
export function faultText(fault: Fault, text: Messages): string {
  const { step, stepOn } = text.fold.fault;
  const { stepName, victims } = fault;
  return faultInWords(fault, text) ?? (victims.length === 0 ? step(stepName) : stepOn(stepName, joinNames(victims, text.fold)));
}

/** What happened to whom, a sentence without its end; null for a drill whose operations have no words here. */
export function faultInWords({ victims, breaks, leader, members }: Fault, { fold }: Messages): string | null {
  const say = fold.fault;
  const parted = partedBy(breaks);
  if (parted !== null) return parted.oneWay ? say.oneWay(parted.from, parted.to) : say.apart(parted.from, parted.to);
  for (const op of breaks) {
    if (op.op === "kube.addWebhook") return say.webhookDown;
    if (op.op === "kube.flood") return say.apiFlooded;
    if (op.op === "pki.expire") return say.certificateExpired(op.node);
    if (op.op === "etcd.fill") return say.etcdFull;
    if (op.op === "kube.wipeNamespace") return say.namespaceDeleted(op.name);
    if (op.op === "kube.labelNode" && op.value === null) return say.labelRemoved(op.key);
    if (op.op === "kube.deletePods") return say.podsDeleted(op.pods.length, op.namespace);
  }
  const found = hitBy(breaks);
  if (found === null) return null;
  const { kind, what } = found;
  const names = found.names.length === 0 ? victims : found.names;
  if (kind === "destroyed" && names.length === members) return say.allDataDestroyed;
  const listed = joinNames(names, fold);
  if (names.length !== 1) return say.many[kind](what === "etcd" ? say.members(listed) : listed);
  if (what === "other") return say.one[kind](listed);
  return say.one[kind](listed === leader ? say.leader(listed) : say.member(listed));
}

/** At most three names, and how many more. */
export function joinNames(names: readonly string[], { comma, and, andMore }: Messages["fold"]): string {
  if (names.length > 3) return andMore(names.slice(0, 3).join(comma), names.length - 3);
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : and(names.slice(0, -1).join(comma), last);
}

/** The two that no longer reach each other, where operations cut the network between two alone. */
function partedBy(ops: readonly Op[]): { readonly from: string; readonly to: string; readonly oneWay: boolean } | null {
  const ways = ops.flatMap(waysCutBy);
  const [first] = ways;
  if (first === undefined) return null;
  const [from, to] = first;
  if (!ways.every((way) => way.includes(from) && way.includes(to))) return null;
  return { from, to, oneWay: ways.every((way) => way[0] === from) };
}

/** Who cannot open connections to whom after an operation. */
function waysCutBy(op: Op): readonly (readonly [from: string, to: string])[] {
  if (op.op === "links.set") return op.links.filter(({ cut }) => cut).map(({ from, to }) => [from, to] as const);
  if (op.op !== "network.cut") return [];
  return op.cuts.flatMap(({ node, peers }) =>
    peers.flatMap((peer) => [
      ...(op.opened === "incoming" ? [] : [[node, peer] as const]),
      ...(op.opened === "outgoing" ? [] : [[peer, node] as const]),
    ]),
  );
}

interface Hit {
  readonly kind: Kind;
  readonly what: "etcd" | "other";
  readonly names: readonly string[];
}

/** The gravest thing that the operations do; null where they are a procedure rather than a fault. */
function hitBy(ops: readonly Op[]): Hit | null {
  // Whoever starts things again, or waits for them, works through a procedure.
  if (ops.some(({ op }) => op.endsWith(".start") || op.startsWith("wait.") || op.startsWith("upgrade.") || op.startsWith("pki.")))
    return null;
  const hits = ops.flatMap(hitOf);
  const first = hits.toSorted((a, b) => GRAVEST.indexOf(a.kind) - GRAVEST.indexOf(b.kind))[0];
  if (first === undefined) return null;
  const alike = hits.filter(({ kind, what }) => kind === first.kind && what === first.what);
  return { ...first, names: [...new Set(alike.flatMap(({ names }) => names))] };
}

const GRAVEST: readonly Kind[] = [
  "destroyed",
  "switchedOff",
  "rebooted",
  "cutOff",
  "unrouted",
  "networkRestarted",
  "killed",
  "stopped",
  "frozen",
  "drained",
  "scaledDown",
];

/** What one operation does to whom. Those that read, prepare or put back do nothing to anybody. */
function hitOf(op: Op): readonly Hit[] {
  const hit = (kind: Kind, name: string): readonly Hit[] => [{ kind, what: "other", names: [name] }];
  const member = (kind: Kind, name: string): readonly Hit[] => [{ kind, what: "etcd", names: [name] }];
  if (op.op === "data.setAside") return member("destroyed", op.member);
  if (op.op === "member.stop") return member(op.how === "kill" ? "killed" : "stopped", op.member);
  if (op.op === "member.pause") return member("frozen", op.member);
  if (op.op === "component.stop") return hit(op.how === "kill" ? "killed" : "stopped", op.component);
  if (op.op === "component.pause") return hit("frozen", op.component);
  if (op.op === "node.power") {
    const kind = ({ pause: "frozen", stop: "switchedOff", reboot: "rebooted", start: null, unpause: null } as const)[op.how];
    return kind === null ? [] : hit(kind, op.node);
  }
  if (op.op === "container.kill") return hit("killed", `${op.pod}/${op.container}`);
  if (op.op === "kube.drain") return hit("drained", op.node);
  if (op.op === "kube.scale") return op.replicas === 0 ? hit("scaledDown", op.name) : [];
  if (op.op === "routes.drop") return hit("unrouted", op.node);
  if (op.op === "network.restart") return hit("networkRestarted", op.node);
  if (op.op === "network.cut") return op.cuts.flatMap(({ node }) => hit("cutOff", node));
  // Whose links they are is known by the victims.
  if (op.op === "links.set") return op.links.some(({ cut }) => cut) ? [{ kind: "cutOff", what: "etcd", names: [] }] : [];
  return [];
}
