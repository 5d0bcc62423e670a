// A request that hangs when the probes stop is a failure, not a stall of the machine.
import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { webServer } from "../../test/support/web-server.ts";
import { SAMPLE } from "../core/probe.ts";
import { monoMs } from "../util/clock.ts";
import { sha256 } from "../util/digest.ts";
import type { FromWorker } from "./protocol.ts";
import { buildRequest } from "./request/build.ts";
import { requestSettings } from "./request/fields.ts";
import { drainJob } from "./service/drain.ts";
import { openLink } from "./service/link.ts";
import { createAgent } from "./service/serve.ts";
import { runSession } from "./session.ts";

/** Only a pause of more than one interval is a stall, so the deadline must be longer. */
const PACE = { everyMs: 4000, deadlineMs: 5000 };
const TIMED_OUT = [expect.any(Number), SAMPLE.deadline, expect.any(Number)];

test("the runner counts its last request as timed out", async () => {
  const stop = new AbortController();
  let isWarm = false;
  using web = await webServer((_request, response) => {
    if (isWarm) stop.abort();
    else response.end();
    isWarm = true;
  });
  const sent: FromWorker[] = [];
  await runSession(
    {
      connection: { members: [], tls: null, kube: null },
      expectedVoters: 0,
      probes: [{ id: "web", type: "http", ...PACE, params: { url: `http://${web.host}` } }],
      sentinel: null,
      runId: "none",
      monoAnchorMs: monoMs(),
      batchEveryMs: 50,
    },
    (message) => sent.push(message),
    stop.signal,
  );
  expect(sent.filter(({ type }) => type === "stall" || type === "batch")).toEqual([
    { type: "batch", samples: [{ row: 0, shots: [TIMED_OUT] }], writes: [] },
  ]);
});

test("the probing pod counts its last request as timed out", async () => {
  const { signal } = new AbortController();
  let isAsked = false;
  using web = await webServer(() => {
    isAsked = true;
  });
  const agent = createAgent({
    tokenDigest: sha256("t0ken"),
    lookup: () => undefined,
    onContact: () => undefined,
  });
  await once(agent.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void agent.close());
  const { port } = agent.address() as AddressInfo;
  using link = openLink(async () => connect(port, "127.0.0.1"), "t0ken");
  const settings = requestSettings({ url: `http://${web.host}` });
  const request = await buildRequest(settings, { kube: null, shell: undefined }, signal);
  await link.ask({ op: "start", id: "web", request, ...PACE, t0Ms: monoMs() + 100 }, signal);
  await expect.poll(() => isAsked).toBe(true);

  const samples = [];
  for await (const batch of drainJob(link, "web", signal)) samples.push(...batch);
  expect(samples).toEqual([TIMED_OUT]);
});
