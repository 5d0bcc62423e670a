// Sends scripts to Firedrill's privileged pod on a node, and collects the replies. The "mailbox" is
// a Secret: a script goes in under the key `q.ID`, and the pod replies under `a.ID`. Several
// processes can share one mailbox.

import { gunzipSync, gzipSync } from "node:zlib";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { KubeMeta } from "../../../core/kube/objects.ts";
import { quote } from "../../../system/shell-session.ts";
import { monoMs } from "../../../util/clock.ts";
import { randomHex } from "../../../util/random.ts";
import type { NodeResult } from "../node-access.ts";
import type { Secret } from "./objects.ts";

const MAX_REPLY_BYTES = 64 * 1024 * 1024;

export interface Script {
  readonly text: string;
  readonly args: readonly string[];
  readonly timeoutMs: number;
}

interface Request extends Disposable {
  /** Does nothing once it has succeeded. Safe to repeat after an error. */
  readonly post: (signal: AbortSignal) => Promise<void>;
  readonly reply: Promise<NodeResult>;
}

export interface Mailbox extends Disposable {
  readonly metadata: KubeMeta;
  /** Names this process to the agent. */
  readonly client: string;
  /** Whether any script has ever run through it. */
  readonly wasUsed: () => boolean;
  /** Only the pod with this uid runs it: its successor cannot know whether it has run already. */
  readonly request: (pod: string, script: Script) => Request;
  /** Takes replies from a Secret that was read outside the watch. */
  readonly read: (secret: Secret) => void;
}

export function openMailbox(
  kube: Pick<KubeClient, "watch" | "patch">,
  namespace: string,
  secret: Secret,
): Mailbox {
  const { name } = secret.metadata;
  const client = randomHex(4);
  const waiting = new Map<string, (body: string) => void>();
  let data = secret.data ?? {};
  let serial = 0;
  /** The node's clock minus our monotonic clock, as of the last reply. */
  let offsetMs: number | null = null;
  const read = (seen: Secret): void => {
    data = seen.data ?? {};
    for (const [id, take] of waiting) {
      const body = data[`a.${id}`];
      if (body !== undefined) take(body);
    }
  };
  const watch = kube.watch<Secret>(
    "secrets",
    { namespace, fieldSelector: `metadata.name=${name}` },
    { onSync: ({ items }) => items.forEach(read), onEvent: (_type, seen) => read(seen) },
  );
  const spentKeys = (): readonly string[] =>
    Object.keys(data).filter((key) => key.includes(`.${client}.`) && !waiting.has(key.slice(2)));

  const request = (pod: string, { text, args, timeoutMs }: Script): Request => {
    const startedMs = monoMs();
    serial += 1;
    const expiry = offsetMs === null ? 0 : Math.ceil((startedMs + offsetMs + timeoutMs) / 1000) + 1;
    const id = [pod, client, serial, Math.ceil(timeoutMs / 1000), expiry].join(".");
    const body = gzipSync(`set -- ${args.map(quote).join(" ")}\n${text}\n`).toString("base64");
    const reply = Promise.withResolvers<NodeResult>();
    let [isPosted, isAnswered] = [false, false];
    waiting.set(id, (answer) => {
      const parsed = isAnswered ? null : parseReply(id, answer);
      if (parsed === null) return;
      isAnswered = true;
      const { clockS, ...result } = parsed;
      offsetMs = clockS * 1000 - startedMs;
      reply.resolve({ ...result, tookMs: Math.round(monoMs() - startedMs) });
    });
    return {
      reply: reply.promise,
      post: async (signal) => {
        if (isPosted) return;
        const spent = Object.fromEntries(spentKeys().map((key) => [key, null]));
        await kube.patch(
          "secrets",
          name,
          { data: { ...spent, [`q.${id}`]: body } },
          { namespace },
          signal,
        );
        isPosted = true;
      },
      [Symbol.dispose]: () => {
        waiting.delete(id);
        // The node's clock may have jumped, and then every later request would expire too.
        if (isPosted && !isAnswered && data[`q.${id}`] === undefined) offsetMs = null;
      },
    };
  };
  return {
    metadata: secret.metadata,
    client,
    wasUsed: () => "used" in data,
    request,
    read,
    [Symbol.dispose]: () => watch[Symbol.dispose](),
  };
}

/** Parses stdout, a line `ID EXIT-CODE CLOCK`, then stderr. Null if malformed. */
function parseReply(
  id: string,
  body: string,
): (Omit<NodeResult, "tookMs"> & { readonly clockS: number }) | null {
  let text: string;
  try {
    text = gunzipSync(Buffer.from(body, "base64"), { maxOutputLength: MAX_REPLY_BYTES }).toString();
  } catch {
    return null;
  }
  const [stdout = "", rest = ""] = text.split(`\n${id} `);
  const [, code, clock, stderr = ""] = /^(\d+) (\d+)\n(.*)$/s.exec(rest) ?? [];
  return code === undefined
    ? null
    : { exitCode: Number(code), stdout, stderr, clockS: Number(clock) };
}
