// The ledger that the probe volume-ledger keeps in a volume: a StatefulSet of the run's own whose pod writes numbered lines, each of them synced to the disk
// before it counts. Whoever reads along learns of a line only then, so what was read once has to be there for ever.

import { say } from "../../text/say.ts";
import { deadline, every, monoMs, sleep } from "../../util/clock.ts";
import type { KubeClient } from "../kube/client.ts";
import type { Permission } from "../kube/permission.ts";
import { CANARY_NAMESPACE } from "../kube/permission.ts";

/** Its StatefulSet. */
export const LEDGER = "volume-ledger";
export const LEDGER_POD: string = `${LEDGER}-0`;
/** Where its volume is in the pod. */
export const LEDGER_MOUNT = "/ledger";
export const LEDGER_FILE: string = `${LEDGER_MOUNT}/lines`;
/** The last line that was synced; in memory, so that a node takes it along. */
export const LEDGER_SYNCED = "/dev/shm/synced";

export interface LedgerLine {
  readonly number: number;
  /** Uid of the pod. */
  readonly writer: string;
  readonly node: string;
}

/** A stream is asked for with GET, and newer API servers want to see the right to create it as well. */
export const READ_LEDGER: Permission = {
  verbs: ["get", "create"],
  on: "pods/exec",
  namespace: CANARY_NAMESPACE,
  purpose: say`read the ledger in its volume`,
};

/** Null for what was not written to its end. */
export function ledgerLine(text: string): LedgerLine | null {
  const [, number, writer, node] = /^(\d+) (\S+) (\S+)$/.exec(text) ?? [];
  return number === undefined || writer === undefined || node === undefined ? null : { number: Number(number), writer, node };
}

/** Prints each synced line as it comes. It ends by itself after half a minute: nobody may be listening any more. */
const FOLLOW = `last=
i=0
while [ $i -lt 600 ]; do
  i=$((i + 1))
  line=
  read -r line < ${LEDGER_SYNCED}
  [ "$line" = "$last" ] || echo "$line"
  last=$line
  sleep 0.05
done 2>/dev/null`;
/** A node that is gone closes no connection. */
const SILENT_MS = 4_000;
const AGAIN_MS = 250;
const STREAM_MS = 60_000;

/** Reads along, whichever node the pod is on, and tells each synced line; goes on until disposed. */
export function followLedger(kube: Pick<KubeClient, "exec">, namespace: string, onLine: (line: LedgerLine) => void): Disposable {
  const ending = new AbortController();
  const read = async (): Promise<void> => {
    using limit = deadline(say`reading the ledger`, STREAM_MS, ending.signal);
    const silent = new AbortController();
    let heardMs = monoMs();
    using _watch = every(AGAIN_MS, () => {
      if (monoMs() - heardMs > SILENT_MS) silent.abort();
    });
    let rest = "";
    const stream = await kube.exec(
      { namespace, pod: LEDGER_POD, argv: ["sh", "-c", FOLLOW] },
      AbortSignal.any([limit.signal, silent.signal]),
    );
    for await (const chunk of stream) {
      heardMs = monoMs();
      const lines = `${rest}${Buffer.from(chunk).toString()}`.split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines.map(ledgerLine)) if (line !== null) onLine(line);
    }
  };
  void (async () => {
    while (!ending.signal.aborted) {
      // A pod that cannot be asked is what the drill is about.
      await read().catch(() => undefined);
      await sleep(AGAIN_MS, ending.signal).catch(() => undefined);
    }
  })();
  return { [Symbol.dispose]: () => ending.abort() };
}
