import { defineDrill } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { PICK_NODE } from "../shared/nodes.ts";
import { addressPermissions, refuseClusterTraffic, resolveAll } from "./addresses.ts";
import { outageParams, splitAddresses } from "./params.ts";
import {
  findOutageLeak,
  type OutageFingerprint,
  pickTrials,
  proveOutage,
  readOutage,
} from "./prove.ts";
import { describeUsers } from "./users.ts";
import { pickVictims } from "./victims.ts";

/** Without a port to try, the proof waits for the workload's own traffic. */
const EFFECT_WITHIN_MS = 60_000;

export const dependencyOutage = defineDrill({
  id: "dependency-outage",
  scenario: "dependency",
  title: "Take a dependency away",
  summary:
    "Makes a host, network or port time out, refuse connections or respond slowly for selected pods or nodes. The dependency itself is not touched. Shows what breaks when a provider fails, and whether it recovers without help.",
  needs: ["kube", "container", "nodeNetwork"],
  blastRadius: "minority",
  goal: "come-back",
  watchers: ["workloads", "customers"],
  params: outageParams,
  effect:
    "The firewall rules are active for every selected pod or node, and have matched packets. Given a host and a TCP port, test connections from up to five nodes worked before, and now time out, are refused or are delayed.",
  undoes: "Removes the rules from the nodes and their pods, and releases delayed packets.",
  permissions: (params) => [
    PICK_NODE,
    { verbs: ["list"], on: "pods", purpose: say`find the workloads that use a dependency` },
    ...addressPermissions(params),
  ],
  proveAfter: "break",
  proves: "state",
  effectWithinMs: EFFECT_WITHIN_MS,
  prepare: async (context, params) => {
    const { ports } = params;
    const names = splitAddresses(params.address);
    if (names.length === 0)
      throw createError(
        "GUARD_REFUSED",
        say`the dependency's address is not set`,
        say`specify the dependency's host or network, for example with --set address=HOST`,
      );
    const picked = await pickVictims(context, params);
    const nodes = picked.victims.map(({ node }) => node);
    const addresses = await resolveAll(context, names, nodes);
    if (params.namespace === undefined)
      await refuseClusterTraffic(context, addresses, ports, nodes);
    const notes = context.ahead
      ? await describeUsers(context, { names, addresses, ports }, picked)
      : [];
    return {
      tag: context.tag,
      victims: picked.victims,
      addresses,
      notes,
      trials: await pickTrials(context, picked, addresses, params),
    };
  },
  plan: (
    { tag, victims, addresses, notes },
    { address, ports, protocol, how, direction, delay },
  ) => {
    const outage = {
      names: [...splitAddresses(address)],
      addresses: [...addresses],
      ports,
      protocol,
      how,
      direction,
      delayMs: how === "slow" ? delay : 0,
    };
    return {
      breaks: victims.map(({ node, pods }) => ({
        op: "dependency.cut",
        tag,
        node,
        pods: [...pods],
        ...outage,
      })),
      recovers: [],
      undo: victims.map(({ node }) => ({ op: "dependency.restore", tag, node })),
      cleanup: [],
      membersDown: [],
      notes,
    };
  },
  fingerprint: (context, state, params) => readOutage(context, state, params),
  findLeak: (context, state, params) => findOutageLeak(context, state, params),
  prove: (_before, after, state, _evidence, params) =>
    proveOutage(asFingerprint<OutageFingerprint>(after), state, params),
});
