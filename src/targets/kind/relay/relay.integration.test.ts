// Both ends of the relay, with real Perl and real sockets. Only docker is a stand-in.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { processesNaming } from "../../../../test/e2e/support/cli.ts";
import { type FakePrograms, fakePrograms } from "../../../../test/support/fake-programs.ts";
import { startTool } from "../../../system/exec.ts";
import { freePort } from "../../../system/tied-process.ts";
import { messageText } from "../../../text/say.ts";
import { encodeFrame, FAR_END_PERL, FRAME } from "./frames.ts";
import { openRelay, type Relay } from "./relay.ts";

const { signal } = new AbortController();
const NETWORK = JSON.stringify([
  { IPAM: { Config: [{ Subnet: "172.18.0.0/16" }] }, Containers: {} },
]);

function fakeDocker(beforeRun = ""): FakePrograms {
  const fake = fakePrograms();
  onTestFinished(() => fake[Symbol.dispose]());
  fake.add(
    "docker",
    `case $1 in
network) echo '${NETWORK}' ;;
run) ${beforeRun}
  echo $$ >"${fake.dir}/pid"
  until [ "$1" = -c ]; do shift; done
  exec sh "$@" ;;
esac`,
  );
  return fake;
}

function farPid({ dir }: FakePrograms): number {
  return Number(readFileSync(join(dir, "pid"), "utf8"));
}

async function node(serve: (socket: Socket) => void): Promise<string> {
  const server = createServer((socket) => {
    onTestFinished(() => void socket.destroy());
    serve(socket.on("error", () => undefined));
  }).unref();
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const echo = (): Promise<string> => node((socket) => socket.pipe(socket));

function open(places: readonly string[], bridge = "lo"): Promise<Relay> {
  return openRelay({ cluster: "lab", image: "node", network: "kind", bridge, places }, signal);
}

function dial(relay: Relay, place: string): Socket {
  return connect(relay.ports[place] ?? 0, "127.0.0.1").on("error", () => undefined);
}

async function ask(socket: Socket, text: string): Promise<string> {
  socket.write(text);
  return String((await once(socket, "data"))[0]);
}

test("a download of many windows arrives whole, and so does an upload", async () => {
  fakeDocker();
  const bytes = randomBytes(5_000_000);
  const uploaded = Promise.withResolvers<Buffer>();
  const source = await node((socket) => socket.end(bytes));
  const sink = await node((socket) => void buffer(socket).then(uploaded.resolve));
  await using relay = await open([source, sink]);
  expect((await buffer(dial(relay, source))).equals(bytes)).toBe(true);
  dial(relay, sink).end(bytes);
  expect((await uploaded.promise).equals(bytes)).toBe(true);
});

test("a refusal and a reset both reset the caller, and are no failure of the relay", async () => {
  fakeDocker();
  const closed = `127.0.0.1:${await freePort()}`;
  const rude = await node((socket) => socket.once("data", () => socket.resetAndDestroy()));
  await using relay = await open([closed, rude]);
  const failures: unknown[] = [];
  using _watch = relay.watch({ onGap: () => undefined, onFailure: (why) => failures.push(why) });
  for (const place of [closed, rude])
    await expect(ask(dial(relay, place), "hello")).rejects.toThrow(/ECONNRESET|EPIPE/);
  expect(failures).toEqual([]);
});

test("a frozen node and a caller that doesn't read leave their connections open, and hold up no other", async () => {
  fakeDocker();
  const frozen = await node((socket) => socket.pause());
  const gushing = await node((socket) => socket.write(Buffer.alloc(50_000_000)));
  const well = await echo();
  await using relay = await open([frozen, gushing, well]);
  const [waiting, deaf, other] = [dial(relay, frozen), dial(relay, gushing), dial(relay, well)];
  waiting.write(Buffer.alloc(50_000_000));
  for (let n = 0; n < 300; n += 1) expect(await ask(other, `${n}`)).toBe(`${n}`);
  expect([waiting.destroyed, deaf.destroyed]).toEqual([false, false]);
  // The relay has not swallowed what the node never took.
  expect(waiting.writableLength).toBeGreaterThan(0);
});

test("a caller that hangs up closes the node's connection", async () => {
  fakeDocker();
  const closed = Promise.withResolvers<void>();
  const place = await node((socket) => socket.once("close", () => closed.resolve()).pipe(socket));
  await using relay = await open([place]);
  const socket = dial(relay, place);
  await ask(socket, "hello");
  socket.destroy();
  await expect(closed.promise).resolves.toBeUndefined();
});

test.for([
  ["SIGKILL", "exit code"],
  ["SIGSTOP", "stopped answering"],
] as const)("after %s it reports why and how long, and comes back", async ([how, words]) => {
  const fake = fakeDocker();
  const place = await echo();
  await using relay = await open([place]);
  const [failed, gap] = [Promise.withResolvers<string>(), Promise.withResolvers<number>()];
  using _watch = relay.watch({
    onGap: (fromMs, toMs) => gap.resolve(toMs - fromMs),
    onFailure: (why) => failed.resolve(messageText(why)),
  });
  const before = dial(relay, place);
  await ask(before, "hello");
  const dropped = once(before, "error");
  let reads = 0;
  const read = relay.reliably(async () => {
    reads += 1;
    if (reads === 1) {
      process.kill(farPid(fake), how);
      await failed.promise;
    }
    return reads;
  }, signal);
  expect(await failed.promise).toContain(words);
  await dropped;
  // This one waits for the new far end.
  expect(await ask(dial(relay, place), "again")).toBe("again");
  expect(await gap.promise).toBeGreaterThan(0);
  expect(await read).toBe(2);
  expect(fake.calls().some((call) => call.startsWith("docker rm --force firedrill-relay-"))).toBe(
    true,
  );
});

test("it takes no address and publishes no port, and ends with its owner", async () => {
  const fake = fakeDocker();
  const place = await echo();
  const relay = await open([place]);
  expect(processesNaming(place)).toEqual([farPid(fake)]);
  expect(fake.calls()[0]).toMatch(/^docker run --rm .*--network host .*--log-driver none/);
  expect(fake.calls()[0]).not.toMatch(/--publish|--privileged/);
  await relay[Symbol.asyncDispose]();
  await expect.poll(() => processesNaming(place), { timeout: 30_000 }).toEqual([]);
});

test("where the host's network lacks the bridge, it takes an address at the far end of the nodes' network", async () => {
  const fake = fakeDocker();
  const place = await echo();
  await using relay = await open([place], "br-none");
  expect(await ask(dial(relay, place), "hello")).toBe("hello");
  expect(fake.calls().join("\n")).toMatch(/--network kind --ip 172\.18\.255\.\d+ /);
});

test("a relay that can't start gives docker's reason", async () => {
  fakeDocker(`echo "docker: not allowed" >&2; echo "Run 'docker run --help'" >&2; exit 125`);
  await expect(open([await echo()])).rejects.toThrow(
    'the relay to the nodes of kind cluster "lab" is not running: docker: not allowed',
  );
});

test("the far end dials only the listed ports", async () => {
  const far = await startTool("perl", ["-e", FAR_END_PERL, "", await echo()]);
  const stderr = buffer(far.stderr);
  far.stdin.write(encodeFrame(FRAME.open, 1, 1));
  expect(String(await stderr)).toBe("that port is not listed\n");
});
