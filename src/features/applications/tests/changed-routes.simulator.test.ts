// An upgrade that changes an Ingress, so that it passes on the front page but not the others.
import { expect, test } from "vitest";
import { drill, listEvents } from "../../../../test/simulator/drill.ts";
import type { Cluster } from "../../../../test/simulator/model/cluster.ts";
import { addCart } from "../../../../test/simulator/model/objects.ts";
import { startModelProbes } from "../../../../test/simulator/probes.ts";
import { modelAdapters, type Scenario } from "../../../../test/simulator/simulate.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { SAMPLE } from "../../../core/probe.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { toWorkloadSettings, workloadsField } from "../../../playbook/schema/workloads.ts";
import { renderSummary } from "../../../report/run/document.ts";
import { limitRoutedRequests } from "../../../runner/measuring/team-requests.ts";
import { ENGLISH } from "../../../text/say.ts";

const ROUTED_PAGE = "http://traefik.demo.svc:80/orders";

function putIngress(
  kube: Cluster["kube"],
  pathType: string,
  host = "shop.test",
  ingressClassName = "traefik",
) {
  const backend = { service: { name: "web", port: { number: 80 } } };
  kube.put("ingresses", {
    metadata: { namespace: "demo", name: "web" },
    spec: {
      ingressClassName,
      rules: [{ host, http: { paths: [{ path: "/", pathType, backend }] } }],
    },
  } as KubeObject);
}

/** The controller answers the listed page with 404 once the Ingress has changed. */
async function upgrade(change: (kube: Cluster["kube"]) => void, listsPage: boolean) {
  let hasChanged = false;
  const hook = (kube: Cluster["kube"]) => {
    change(kube);
    hasChanged = true;
  };
  const before: Scenario["before"] = ({ world }) => {
    const own = modelAdapters(world);
    const startProbes: typeof own.startProbes = (setup, events, signal) => {
      const routed = setup.probes.findIndex(({ params }) => params["url"] === ROUTED_PAGE);
      const onSamples: typeof events.onSamples = (row, samples) =>
        events.onSamples(
          row,
          samples.map(([n, code, ms]) => [
            n,
            row === routed && hasChanged ? SAMPLE.status4xx : code,
            ms,
          ]),
        );
      return startModelProbes(world, setup, { ...events, onSamples }, signal);
    };
    return { adapters: { ...own, startProbes } };
  };
  const { web = {} } = workloadsField.parse({ web: { requests: [{ path: "/orders" }] } });
  const workloads = { web: toWorkloadSettings(web) };
  const { events, outcome } = await drill("application/upgrade", {
    traits: { releases: { new: { replaces: ["web"], hook } } },
    prepare: (world) => {
      putIngress(world.cluster().kube, "Prefix");
      addCart(world.cluster(), "deployments", "traefik");
    },
    edit: (playbook) => (listsPage ? { ...playbook, workloads } : playbook),
    before,
  });
  const record = printRecord(foldRun(events, { head: "", problem: null }));
  const screen = renderSummary(record, { width: 200, color: false, language: ENGLISH });
  const causes = record.workloads?.find(({ name }) => name === "demo/web")?.causes ?? [];
  return { events, outcome, screen, causes: causes.map(({ id }) => id) };
}

test("a listed page that the Ingress stops passing on fails, and the cause names the rule", async () => {
  const run = await upgrade((kube) => putIngress(kube, "Exact"), true);
  expect([run.outcome, run.causes]).toEqual(["failed", ["route-changed"]]);
  expect(run.screen).toContain("pathType: Prefix");
  expect(listEvents(run, "probe.retired")).toEqual([]);
});

test("a listed page fails when its host is gone", async () => {
  const run = await upgrade((kube) => putIngress(kube, "Prefix", "shpo.test"), true);
  expect([run.outcome, run.causes]).toEqual(["failed", ["route-changed"]]);
});

test("a class that no controller serves is named", async () => {
  const run = await upgrade((kube) => putIngress(kube, "Prefix", "shop.test", "nginx"), true);
  expect(run.screen).toContain("so demo/traefik no longer serves it");
});

test("without a listed page, the narrowed rule is still on the first screen", async () => {
  const run = await upgrade((kube) => putIngress(kube, "Exact"), false);
  expect(run.screen).toContain("no pages below /");
});

test("only a disposable cluster's controller gets a listed request", () => {
  const team = { workload: "demo/web", isWrite: false, everyMs: 200 };
  const direct = { subject: "demo/web", settings: { url: "http://web/", team } };
  const asked = [direct, { ...direct, route: { name: "Ingress demo/web", controller: "a/b" } }];
  expect(limitRoutedRequests(asked, { environment: "disposable" })).toEqual(asked);
  expect(limitRoutedRequests(asked, { environment: "production" })).toEqual([direct]);
});
