import { once } from "node:events";
import { constants, createServer, type Http2Server, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { afterEach, beforeEach, expect, test } from "vitest";
import { classifyEtcdError } from "../clients/etcd/errors.ts";
import { SAMPLE, WRITE } from "../core/probe.ts";
import { type EtcdCalls, openEtcdCalls } from "./etcd-calls.ts";
import { putFrame, rangeFrame, readHeader } from "./etcd-frames.ts";

let server: Http2Server;
let answer: (stream: ServerHttp2Stream, path: string, message: Buffer) => void;
let port: number;

async function listen(): Promise<void> {
  server = createServer();
  server.on("session", (session) => session.on("error", () => undefined));
  server.on("stream", (stream: ServerHttp2Stream, headers) => {
    const parts: Buffer[] = [];
    stream.on("error", () => undefined);
    stream.on("data", (part: Buffer) => parts.push(part));
    stream.on("end", () => answer(stream, String(headers[":path"]), Buffer.concat(parts)));
  });
  server.listen(port, "127.0.0.1");
  await once(server, "listening");
  port = (server.address() as AddressInfo).port;
}

/** Ends a successful call as a gRPC server does, with a message followed by the status. */
function reply(stream: ServerHttp2Stream, message: Buffer): void {
  stream.respond({ ":status": 200, "content-type": "application/grpc" }, { waitForTrailers: true });
  stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
  stream.end(message);
}

/** Ends a failed call, with the status only. */
function refuse(stream: ServerHttp2Stream, code: number, text: string): void {
  stream.respond(
    {
      ":status": 200,
      "content-type": "application/grpc",
      "grpc-status": String(code),
      "grpc-message": text,
    },
    { endStream: true },
  );
}

function open(): EtcdCalls {
  return openEtcdCalls(
    { members: [{ name: "m1", clientUrl: `http://127.0.0.1:${port}` }], tls: null, kube: null },
    "m1",
  );
}

/** The outcome of a put, as [sample code, write code]. */
async function put(calls: EtcdCalls, deadlineMs = 2000): Promise<readonly [number, number]> {
  return calls.put("/k", "v", deadlineMs).then(
    () => [SAMPLE.ok, WRITE.acked],
    (error: unknown) => {
      const { sample, write } = classifyEtcdError(error);
      return [sample, write];
    },
  );
}

/** A put reply with cluster id 1, member id 2, revision 300 and term 7. */
const PUT_REPLY = Buffer.from([
  0, 0, 0, 0, 11, 0x0a, 9, 0x08, 1, 0x10, 2, 0x18, 0xac, 0x02, 0x20, 7,
]);

beforeEach(async () => {
  port = 0;
  answer = (stream) => reply(stream, PUT_REPLY);
  await listen();
});
afterEach(() => void server.close());

test("puts and reads use etcd's wire format, and the reply's revision and term are parsed", async () => {
  const seen: string[] = [];
  answer = (stream, path, message) => {
    seen.push(`${path} ${message.toString("hex")}`);
    reply(stream, PUT_REPLY);
  };
  using calls = open();
  expect(await calls.put("/k", "v", 2000)).toEqual({ revision: 300, term: 7 });
  await calls.read("/k", { serializable: true }, 2000);
  expect(seen).toEqual([
    "/etcdserverpb.KV/Put 00000000070a022f6b120176",
    "/etcdserverpb.KV/Range 00000000060a022f6b3801",
  ]);
});

test("multi-byte lengths and numbers are encoded and decoded", () => {
  expect(putFrame("k".repeat(300), "").subarray(0, 9).toString("hex")).toBe("00000001310aac026b");
  expect(rangeFrame("k", false).toString("hex")).toBe("00000000030a016b");
  // Revision 2^40, an id with its highest bit set.
  const header = Buffer.from("108080808080808080800118808080808020", "hex");
  expect(
    readHeader(Buffer.concat([Buffer.from([0, 0, 0, 0, 0, 0x0a, header.length]), header])),
  ).toEqual({ revision: 2 ** 40, term: 0 });
});

test("the server's error message decides whether a write failed or is indeterminate", async () => {
  using calls = open();
  answer = (stream) => refuse(stream, 14, "etcdserver: no leader");
  expect(await put(calls)).toEqual([SAMPLE.noLeader, WRITE.failed]);
  answer = (stream) => refuse(stream, 8, "etcdserver: mvcc: database space exceeded");
  expect(await put(calls)).toEqual([SAMPLE.other, WRITE.indeterminate]);
});

test("no reply is a timeout with an indeterminate write", async () => {
  using calls = open();
  answer = () => undefined;
  expect(await put(calls, 100)).toEqual([SAMPLE.deadline, WRITE.indeterminate]);
});

test("a call that the server cancels at its deadline is a timeout, not a refusal", async () => {
  using calls = open();
  answer = (stream) => stream.close(constants.NGHTTP2_CANCEL);
  expect(await put(calls)).toEqual([SAMPLE.deadline, WRITE.indeterminate]);
});

test("a dropped call is indeterminate, calls fail fast while the server is down, and they succeed after it returns", async () => {
  using calls = open();
  answer = (stream) => {
    stream.session?.destroy();
    server.close();
  };
  expect(await put(calls)).toEqual([SAMPLE.refused, WRITE.indeterminate]);
  await expect.poll(() => put(calls)).toEqual([SAMPLE.refused, WRITE.failed]);
  answer = (stream) => reply(stream, PUT_REPLY);
  await listen();
  await expect.poll(() => put(calls)).toEqual([SAMPLE.ok, WRITE.acked]);
});
