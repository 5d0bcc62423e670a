// High-frequency probe calls to one member, directly over HTTP/2. A general gRPC client needs twice
// the CPU time and splits each call into parts that each wake the member. Errors use that client's
// wording, for `classifyEtcdError`.

import { constants, type IncomingHttpHeaders, type SecureClientSessionOptions } from "node:http2";
import { createSecureContext } from "node:tls";
import { EtcdCallError, GRPC } from "../clients/etcd/errors.ts";
import type { MemberClient, Written } from "../clients/etcd/member.ts";
import { readTlsFiles, serverIdentity } from "../clients/etcd/tls.ts";
import type { Connection } from "../core/target/target.ts";
import { bestEffort } from "../util/attempt.ts";
import { deadline } from "../util/clock.ts";
import { hasSucceeded, putFrame, putIfFrame, rangeFrame, readHeader } from "./etcd-frames.ts";
import { openLink } from "./http2-link.ts";

export interface EtcdCalls extends Disposable {
  readonly put: (key: string, value: string, deadlineMs: number) => Promise<Written>;
  readonly putIf: MemberClient["putIf"];
  /** Reads a key and discards its value. */
  readonly read: (
    key: string,
    options: { readonly serializable: boolean },
    deadlineMs: number,
  ) => Promise<void>;
}

/**
 * Connects at once. Every call is sent at most once, ends by its deadline and rejects with an
 * EtcdCallError.
 */
export function openEtcdCalls({ members, tls }: Connection, member: string): EtcdCalls {
  const url = members.find(({ name }) => name === member)?.clientUrl;
  if (url === undefined) throw new Error(`no etcd member is named "${member}"`);
  const link = openLink(url, tls === null ? {} : tlsOptions(url, tls));

  const call = async (method: string, message: Buffer, deadlineMs: number): Promise<Buffer> => {
    const fail = (code: number, details: string): EtcdCallError =>
      new EtcdCallError(method, member, code, details);
    using limit = deadline(method, deadlineMs);
    const answered = Promise.withResolvers<Buffer>();
    // Nothing awaits this promise if there was no connection.
    void bestEffort(answered.promise);
    let ended = false;
    let details = "No connection established within the deadline";
    limit.signal.addEventListener(
      "abort",
      () => answered.reject(fail(GRPC.deadlineExceeded, details)),
      { once: true },
    );
    const found = link.session();
    const session =
      found instanceof Promise
        ? await Promise.race([found, answered.promise as Promise<never>])
        : found;
    if (typeof session === "string")
      throw fail(GRPC.unavailable, `No connection established: ${session}`);
    if (session.closed || session.destroyed)
      throw fail(GRPC.unavailable, "No connection established: it was just closed");
    details = "Deadline exceeded";
    const stream = session.request({
      ":method": "POST",
      ":path": `/etcdserverpb.KV/${method}`,
      "content-type": "application/grpc",
      te: "trailers",
      "grpc-timeout": `${Math.ceil(deadlineMs)}m`,
    });
    const parts: Buffer[] = [];
    const end = (headers: IncomingHttpHeaders): void => {
      const status = headers["grpc-status"];
      if (status === undefined) return;
      ended = true;
      if (status === "0") answered.resolve(Buffer.concat(parts));
      else
        answered.reject(fail(Number(status), plainMessage(String(headers["grpc-message"] ?? ""))));
    };
    stream.on("response", end);
    stream.on("trailers", end);
    stream.on("data", (part: Buffer) => parts.push(part));
    stream.on("error", () => undefined);
    stream.on("close", () => {
      if (ended) return;
      // etcd resets a stream at its deadline, which can arrive before our own timer fires.
      const isCancelled =
        stream.rstCode === constants.NGHTTP2_CANCEL && !session.closed && !session.destroyed;
      answered.reject(
        isCancelled
          ? fail(GRPC.cancelled, "Call cancelled")
          : fail(GRPC.unavailable, "Connection dropped"),
      );
    });
    stream.end(message);
    try {
      return await answered.promise;
    } finally {
      if (limit.expired()) stream.close(constants.NGHTTP2_CANCEL);
    }
  };
  return {
    put: async (key, value, deadlineMs) =>
      readHeader(await call("Put", putFrame(key, value), deadlineMs)),
    putIf: async (requiredKey, key, value, deadlineMs) => {
      const answer = await call("Txn", putIfFrame(requiredKey, key, value), deadlineMs);
      return hasSucceeded(answer) ? readHeader(answer) : null;
    },
    read: async (key, { serializable }, deadlineMs) => {
      await call("Range", rangeFrame(key, serializable), deadlineMs);
    },
    [Symbol.dispose]: () => link[Symbol.dispose](),
  };
}

/** gRPC percent-encodes messages. An invalid encoding is returned unchanged. */
function plainMessage(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Built once, because it takes 10 ms and a stopped member is redialled every 20 ms. */
function tlsOptions(url: string, tls: NonNullable<Connection["tls"]>): SecureClientSessionOptions {
  return { secureContext: createSecureContext(readTlsFiles(tls)), ...serverIdentity(url) };
}
