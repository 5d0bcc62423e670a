// A real etcd outage, with an alert that fires or has no rule. Prometheus and Alertmanager are
// fakes that behave like the real ones.

import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, test } from "vitest";
import { reservePort } from "../support/ports.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { type Cli, tempCli } from "./support/cli.ts";

type State = "quiet" | "firing" | "noRule";

interface Monitoring extends AsyncDisposable {
  readonly url: string;
  state: State;
}

/** A fake Prometheus with one rule, and a registry that is down while the alert fires. */
async function monitoring(state: State): Promise<Monitoring> {
  const server = createServer((request, response) => {
    if (request.url === "/v2/")
      return response.writeHead(found.state === "firing" ? 503 : 200).end();
    const alerts =
      found.state === "firing" ? [{ state: "firing", labels: { alertname: "EtcdDown" } }] : [];
    const rules = found.state === "noRule" ? [] : [{ name: "EtcdDown", type: "alerting", alerts }];
    return response.end(
      JSON.stringify({ status: "success", data: { groups: [{ name: "etcd", rules }] } }),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const found: Monitoring = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    state,
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  return found;
}

function playbook(cli: Cli, { url }: Monitoring, port: number): string {
  return cli.file(
    "alarm.yaml",
    withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: alarm, title: An alarm about etcd }
spec:
  objectives:
    - { id: writes-back, rto: 5m, probes: [writes] }
    - { id: told, detection: 1m, alert: EtcdDown }
    - { id: answered, detection: 1m, alert: EtcdDown, of: acknowledged }
  alerting: { prometheus: "${url}", receiver: "127.0.0.1:${port}" }
  probes:
    writes: { type: etcd-write, ${WIDE_PROBE} }
  lifelines:
    registry: { type: http, url: "${url}/v2/", every: 1s }
  baseline: 1s
  method:
    - { name: Kill the leader, drill: etcd-member-crash, hold: until-recovered, minHold: 10s }
  after: { recoveredFor: 2s, soak: 1s, expect: [{ etcd-healthy: {}, within: 2m }] }
`),
  );
}

test("an alert is timed until a person acknowledges it", async () => {
  await using cli = tempCli();
  await using prometheus = await monitoring("quiet");
  const port = await reservePort();
  const started = cli.start(["run", playbook(cli, prometheus, port)]);
  await cli.untilEvent(({ type }) => type === "step.injected", { runner: started.child });
  prometheus.state = "firing";
  const post = (path: string, body: string): Promise<Response> =>
    fetch(`http://127.0.0.1:${port}/${path}`, { method: "POST", body, redirect: "manual" });
  const webhook = {
    version: "4",
    status: "firing",
    alerts: [{ status: "firing", labels: { alertname: "EtcdDown" } }],
  };
  expect((await post("", JSON.stringify(webhook))).status).toBe(200);
  expect((await post("acknowledge", "alert=EtcdDown&by=ann")).status).toBe(303);
  await cli.untilEvent((event) => event.type === "alarm.seen" && event.data.stage === "firing", {
    runner: started.child,
  });
  const ended = await started.ended;
  expect(ended.code, ended.stdout + ended.stderr).toBe(0);
  const record = cli.record();
  expect(record.objectives.map(({ verdict }) => verdict)).toEqual(["met", "met", "met"]);
  expect(record.objectives[2]?.because).toContain("was acknowledged by ann");
  expect(record.reasons.join(" ")).toContain('Recovery dependency (lifeline) "registry"');
});

test("a missing alerting rule fails the drill even though writes recovered in time", async () => {
  await using cli = tempCli();
  await using prometheus = await monitoring("noRule");
  const ended = await cli.run(["run", playbook(cli, prometheus, await reservePort())]);
  expect(ended.code, ended.stdout + ended.stderr).toBe(1);
  const record = cli.record();
  expect(record.objectives.map(({ verdict }) => verdict)).toEqual(["met", "missed", "missed"]);
  expect(record.verdict).toContain('Prometheus has no alerting rule "EtcdDown"');
});
