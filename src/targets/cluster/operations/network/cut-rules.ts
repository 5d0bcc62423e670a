// Which rules make a cut, and which a delay.

import type { OwnConnection } from "../../../../nodes/access/node-access.ts";
import { ruleComment } from "../../../../nodes/layouts/own-paths.ts";
import type { FilterRule } from "./rules.ts";

/** Comment of the rules of the peer link from this member, in the filter of the node it leads to. */
export function linkComment(from: string): string {
  return ruleComment(`link:${from}`);
}

/**
 * The peer link from `address`, in the filter of the node it leads to: the connections that it dialled, in both directions. Those dialled the other
 * way are the other link.
 */
export function linkRules(address: string, number: number): readonly FilterRule[] {
  return [
    { chain: "INPUT", match: "from", address, port: { end: "destination", number } },
    { chain: "OUTPUT", match: "to", address, port: { end: "source", number } },
  ];
}

/** Comment of the rules that hand the packets of that link to a queue. */
export function delayComment(from: string): string {
  return ruleComment(`delay:${from}`);
}

/** The same packets as of `linkRules`, handed to a queue. */
export function delayRules(address: string, port: number, queue: number): readonly FilterRule[] {
  return linkRules(address, port).map((rule) => ({ ...rule, queue }));
}

/** Who opened the connections that a cut is about, as seen from the node that holds the rules. */
type Opened = "outgoing" | "incoming";

/**
 * Everything that comes from and goes to these addresses and networks, the node's own traffic and that of its pods; only TCP to and from `ports` when
 * there are any. With `opened`, only connections to those ports that were opened in this direction: the port is at the end that listens.
 */
export function peerRules(addresses: readonly string[], ports: readonly number[], opened?: Opened): readonly FilterRule[] {
  const matches: readonly FilterRule["port"][] =
    ports.length === 0
      ? [null]
      : ports.flatMap((number) => [
          { end: "destination" as const, number },
          { end: "source" as const, number },
        ]);
  const concerns = ({ match, port }: FilterRule): boolean => {
    if (opened === undefined || port === null) return true;
    const outgoing = (match === "to") === (port.end === "destination");
    return outgoing === (opened === "outgoing");
  };
  return addresses.flatMap((address) =>
    matches
      .flatMap((port): readonly FilterRule[] => [
        { chain: "INPUT", match: "from", address, port },
        { chain: "OUTPUT", match: "to", address, port },
        { chain: "FORWARD", match: "from", address, port },
        { chain: "FORWARD", match: "to", address, port },
      ])
      .filter(concerns),
  );
}

/** What a cut of a node must let pass: our own connections to it, and those that lead through it to others (`onwards`). */
export function ownWayRules(here: readonly OwnConnection[], onwards: readonly OwnConnection[]): readonly FilterRule[] {
  const all = [
    ...here.flatMap(({ client, port, lastPort }): readonly FilterRule[] => {
      const ports = { number: port, ...(lastPort !== undefined && { last: lastPort }) };
      return [
        { chain: "INPUT", match: "from", address: client, port: { end: "destination", ...ports }, pass: true },
        { chain: "OUTPUT", match: "to", address: client, port: { end: "source", ...ports }, pass: true },
      ];
    }),
    ...onwards.flatMap(({ server, port }): readonly FilterRule[] => [
      { chain: "OUTPUT", match: "to", address: server, port: { end: "destination", number: port }, pass: true },
      { chain: "INPUT", match: "from", address: server, port: { end: "source", number: port }, pass: true },
    ]),
  ];
  return [...new Map(all.map((rule) => [JSON.stringify(rule), rule])).values()];
}
