// Names probes in words, as people on a call would.
import { probeTraits } from "../core/probe-traits.ts";
import { listNames } from "../text/lists.ts";
import { messageText, say, type Text } from "../text/say.ts";

/** Firedrill supplies it beside "api-read", with the same type. */
const API_CONNECT = "api-connect";

interface Probe {
  readonly probe: string;
  readonly type: string;
}

/** Adds the probe's id only where another of the run's `rows` would have the same name. */
export function probeTitle({ probe, type }: Probe, rows: readonly Probe[]): Text {
  const [id = probe, ...places] = probe.split("@");
  const known = probeTraits(type).label;
  // A probe without a label watches something of the team's, which its own name says best.
  if (known === undefined) return places.length === 0 ? id : say`${id} (${listNames(places)})`;
  if (probe === API_CONNECT) return say`New connections to the Kubernetes API`;
  const hasTwin = rows.some(
    (row) =>
      messageText(probeTraits(row.type).label ?? "") === messageText(known) &&
      row.probe !== probe &&
      row.probe !== API_CONNECT,
  );
  return hasTwin && probe !== type ? say`${known} (${probe})` : known;
}

/** Drops the namespace from names such as "shop/web", if all that have one share it. */
export function shortNames(names: readonly string[]): (name: string) => string {
  const namespaces = new Set(names.flatMap((name) => /^[a-z0-9-]+\//.exec(name)?.[0] ?? []));
  const [shared = ""] = namespaces.size === 1 ? namespaces : [];
  return (name) => (name.startsWith(shared) ? name.slice(shared.length) : name);
}
