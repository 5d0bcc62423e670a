// Compares the outage of a killed API server as measured by Firedrill's probes and by an
// independent prober.

import { readFileSync } from "node:fs";
import { Agent, get } from "node:https";
import { expect, test } from "vitest";
import { SAMPLE } from "../../src/core/probe.ts";
import type { Sample } from "../../src/core/records/event.ts";
import { FRONT_CHECK } from "../../src/targets/local/kube/front.ts";
import { needs } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import {
  apartMs,
  type Call,
  callAnsweredAt,
  callText,
  longestGap,
  probeRows,
} from "./support/calls.ts";
import { readRunEvents } from "./support/cli.ts";
import { startKubeLab, whyNoKubernetes } from "./support/kube-lab.ts";
import { expectPassed, FILLING, runShipped } from "./support/playbooks.ts";

const EVERY_MS = 250;
/** Only shows that both saw the same outage: prove:truth tests the accuracy. */
const MAX_APART_MS = 5000;
const PLAYBOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: outage, title: An outage that two measure }
spec:
  requires: { kubernetes: { apiServers: 3 } }
  baseline: 1s
  probes: { each: { type: api-read, through: servers, every: ${EVERY_MS}ms, deadline: 5s }, front: { type: api-read, through: front, every: ${EVERY_MS}ms, deadline: 5s } }
  after: { recoveredFor: 2s, soak: 1s }
  method:
    - { name: Kill, drill: apiserver-kill, with: { server: apiserver-2 }, hold: 20s }
`);

const missing = await whyNoKubernetes();

test(
  "the outage of a killed API server agrees with an independent prober, and the front has none past its health checks",
  needs(missing),
  async () => {
    await using lab = await startKubeLab();
    const file = lab.cli.file("outage.yaml", PLAYBOOK);
    const server = lab.connection.servers.find(({ name }) => name === "apiserver-2");
    await using prober = startIndependentProber(
      server?.url ?? "",
      lab.connection.kubeconfig,
      EVERY_MS,
    );
    const ended = await lab.cli.run(["run", "--target", "local:lab", file]);
    expect(ended.code, ended.stdout + ended.stderr).toBe(0);
    const record = lab.cli.record();
    const row = record.probes.find(
      ({ probe, endpoint }) => probe === "each" && endpoint === "apiserver-2",
    );
    const gap = row?.gaps[0];
    expect(gap).toBeDefined();
    const independent = prober.longestGap();
    const anchorMs = record.run.monoAnchorMs;
    const ours = (ackMs: number): Call =>
      callAnsweredAt(readRunEvents(lab.cli.newestRun()), "each", ackMs, anchorMs, "apiserver-2");
    expect(independent.to.answeredMs - independent.from.answeredMs).toBeGreaterThan(4000);
    const pairs = [
      { name: "from", mine: ours(gap?.fromMs ?? 0), other: independent.from },
      { name: "to", mine: ours(gap?.toMs ?? 0), other: independent.to },
    ];
    for (const { name, mine, other } of pairs) {
      expect(
        apartMs(mine, other),
        `${name}: ours ${callText(mine)}, the prober's ${callText(other)}`,
      ).toBeLessThanOrEqual(MAX_APART_MS);
    }
    const events = readRunEvents(lab.cli.newestRun());
    const faultAtMs =
      events.find((event) => event.type === "step.injected")?.data.faultAtMs ?? Number.NaN;
    const undoAtMs =
      events.find((event) => event.type === "step.undone")?.data.startedAtMs ?? Number.NaN;
    const windowMs = FRONT_CHECK.everyMs * FRONT_CHECK.fall + FRONT_CHECK.timeoutMs;
    const [front] = probeRows(events, "front");
    if (front === undefined) throw new Error("no row of the front");
    const due = ([n]: Sample): number => front.row.t0Ms + n * front.row.everyMs;
    const past = front.shots.filter(
      (sample) =>
        due(sample) > faultAtMs + windowMs &&
        due(sample) < undoAtMs &&
        sample[1] !== SAMPLE.notSampled,
    );
    expect(past.length, `${faultAtMs} to ${undoAtMs}`).toBeGreaterThan(10);
    expect(past.filter(([, code]) => code !== SAMPLE.ok)).toEqual([]);
  },
);

const NEEDS_TIME = { ...needs(missing), timeout: 600_000 };

test(
  "playbooks that fill the quota prove their effects and restore everything",
  NEEDS_TIME,
  async () => {
    await using lab = await startKubeLab(["--quota", "32MiB"]);
    const before = await lab.see();
    for (const name of FILLING) {
      expectPassed(lab.cli, await runShipped(lab.cli, name, "--target", "local:lab"));
      expect(await lab.differsButForIds(before, 100_000)).toEqual([]);
    }
  },
);

/**
 * Sends the same GET to one server at a fixed rate and records response times, using none of
 * Firedrill's code.
 */
function startIndependentProber(url: string, kubeconfig: string, everyMs: number) {
  const nowMs = (): number => Number(process.hrtime.bigint()) / 1e6;
  const text = readFileSync(kubeconfig, "utf8");
  const pem = (field: string): Buffer =>
    Buffer.from(new RegExp(`"?${field}"?: *"?([A-Za-z0-9+/=]+)`).exec(text)?.[1] ?? "", "base64");
  const credentials = {
    ca: pem("certificate-authority-data"),
    cert: pem("client-certificate-data"),
    key: pem("client-key-data"),
  };
  const agent = new Agent({ keepAlive: true, maxSockets: 50, ...credentials });
  const answered: Call[] = [];
  const timer = setInterval(() => {
    const sentMs = nowMs();
    const call = get(`${url}/api/v1/namespaces/default`, { agent }, (response) => {
      response.resume();
      response.on("end", () => {
        if (response.statusCode === 200) answered.push({ sentMs, answeredMs: nowMs() });
      });
      response.on("error", () => undefined);
    });
    call.on("error", () => undefined);
    // A timeout for the whole call, not just for an idle socket.
    const late = setTimeout(() => call.destroy(), 5000);
    call.on("close", () => clearTimeout(late));
  }, everyMs);
  return {
    longestGap: (): { readonly from: Call; readonly to: Call } => longestGap(answered),
    [Symbol.asyncDispose]: async () => {
      clearInterval(timer);
      agent.destroy();
    },
  };
}
