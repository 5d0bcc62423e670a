// Shared code for drills on Kubernetes components.
import type { Proof, ReadContext } from "../../core/drill.ts";
import { errorOf } from "../../core/errors.ts";
import { componentOf, type KubeComponentView } from "../../core/kube/client.ts";
import { quorumOf } from "../../core/kube/selector.ts";
import type { Op } from "../../core/operations/index.ts";
import { recorded } from "../../core/records/recorded.ts";
import { type ClusterView, processIdentity } from "../../core/target/view.ts";
import { say } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import { componentsOf, runs } from "./component-view.ts";
import { own } from "./own.ts";
import { namesOf, processText, proveDown } from "./processes.ts";
import { sample } from "./sample.ts";
import { unproved } from "./unproved.ts";

export type ServersState = {
  readonly servers: readonly string[];
  /** The servers that were ready; the undo can only wait for these. */
  readonly ready: readonly string[];
};

export type ComponentSeen = {
  readonly [component: string]: { readonly process: string; readonly paused: boolean; readonly ready: boolean | null };
};

/** Picks API servers among those that run, and notes which are ready. */
export async function prepareServers(context: ReadContext, selector: string): Promise<ServersState> {
  const picked = pickServers(await context.target.readState(context.signal), selector, context.random);
  return { servers: namesOf(picked), ready: namesOf(picked.filter((server) => server.ready === true)) };
}

/** Resolves "one", "minority", "all" or a name to API servers. A minority leaves more than half running, allowing for those already down. */
export function pickServers(view: ClusterView, selector: string, random: () => number): readonly KubeComponentView[] {
  const all = componentsOf(view, "apiserver");
  const up = all.filter(runs);
  const named = all.find((server) => server.name === selector);
  if (named !== undefined) {
    if (runs(named)) return [named];
    throw errorOf(
      "NOTHING_PICKED",
      say`"${selector}" is already down`,
      say`undo the step that took it down first, or say one, minority or all: these pick only servers that run`,
    );
  }
  const count = selector === "one" ? 1 : selector === "all" ? up.length : selector === "minority" ? up.length - quorumOf(all.length) : 0;
  const picked = sample(up, count, random);
  if (picked.length > 0) return picked;
  throw errorOf(
    "NOTHING_PICKED",
    say`"${selector}" fits no API server now: ${up.length} of ${all.length} run`,
    say`use one, minority, all, or a name: ${namesOf(all).join(", ") || say`there are none`}`,
  );
}

/** Waits until these API servers are ready; no operation for an empty list. */
export function waitReady(servers: readonly string[]): readonly Op[] {
  return servers.length === 0 ? [] : [{ op: "wait.apiReady", components: [...servers] }];
}

/** The fingerprint of component drills: each component's process, frozen state and readiness. */
export async function seeComponents(context: ReadContext, names: readonly string[]): Promise<ComponentSeen> {
  const view = await context.target.readState(context.signal);
  return Object.fromEntries(
    names.map((name) => {
      const component = componentOf(view.kube, name);
      return [name, { process: processIdentity(component), paused: component?.paused ?? false, ready: component?.ready ?? null }];
    }),
  );
}

/** Proves that every victim's process is gone and not replaced, and that no API server among them reports ready. */
export function proveGone(before: Json, after: Json, names: readonly string[]): Proof {
  const is = own<ComponentSeen>(after);
  const down = proveDown(processesIn(own<ComponentSeen>(before)), processesIn(is), { members: names });
  const ready = names.filter((name) => is[name]?.ready === true);
  return down.proved && ready.length > 0 ? unproved(say`still answer that they are ready: ${ready.join(", ")}`) : down;
}

/** Proves that every victim is the same process but frozen, and that no API server among them reports ready. */
export function proveStopped(before: Json, after: Json, names: readonly string[]): Proof {
  const was = own<ComponentSeen>(before);
  const is = own<ComponentSeen>(after);
  for (const name of names) {
    const [seen, first] = [is[name], was[name]];
    if (seen === undefined || seen.process !== first?.process)
      return unproved(say`${name} is another process now (${processText(seen?.process)})`);
    if (!seen.paused) return unproved(say`${name} is not in the stopped state`);
    if (seen.ready === true) return unproved(say`${name} still says that it is ready`);
    if (first.paused) return unproved(say`${name} was frozen before, so nothing changed`);
  }
  return {
    proved: true,
    ...recorded("because", say`stopped and silent: ${names.join(", ")}`),
  };
}

function processesIn(seen: ComponentSeen): { readonly [component: string]: string } {
  return Object.fromEntries(Object.entries(seen).map(([name, { process }]) => [name, process]));
}
