// What was not seen of the nodes' machines, and why: a reader of the report has to know that nobody could look.

import { recorded } from "../../core/records/recorded.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { Journal } from "../../journal/journal.ts";
import { type Message, say } from "../../text/say.ts";
import { appendIfPossible } from "../acts.ts";

export interface MachineOutages {
  /** Takes in a look that began at `atMs`. */
  readonly see: (view: Pick<ClusterView, "machines">, atMs: number) => void;
  /** Writes down what lasts still. */
  readonly end: () => void;
}

interface Outage {
  readonly fromMs: number;
  /** All it has concerned so far. */
  readonly names: Set<string>;
}

/** Journals each time in which machines could not be asked, nor whoever powers them, when it is over: one note a reason, e.g. that docker was away. */
export function machineOutages(journal: Journal): MachineOutages {
  const outages = new Map<string, Outage>();
  const note = (why: string, { fromMs, names }: Outage, until: Message): void => {
    const unseen = recorded("text", say`${why}: from ${seconds(fromMs)} ${until} there is no data on ${[...names].join(", ")}`);
    appendIfPossible(journal, { type: "note", data: { kind: "warning", ...unseen } });
  };
  return {
    see: ({ machines = [] }, atMs) => {
      for (const { name, why } of machines) {
        if (why === undefined) continue;
        const outage = outages.get(why) ?? { fromMs: atMs, names: new Set() };
        outage.names.add(name);
        outages.set(why, outage);
      }
      const silent = new Set(machines.filter(({ power }) => power === "silent").map(({ name }) => name));
      for (const [why, outage] of outages) {
        // One that only took longer to say why is as silent as before.
        if ([...outage.names].some((name) => silent.has(name))) continue;
        outages.delete(why);
        note(why, outage, say`to ${seconds(atMs)}`);
      }
    },
    end: () => {
      for (const [why, outage] of outages) note(why, outage, say`to the end`);
      outages.clear();
    },
  };
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
