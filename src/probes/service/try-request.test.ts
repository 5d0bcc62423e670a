import { promisify } from "node:util";
import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import type { Pod } from "../../core/kube/objects.ts";
import { KubeError } from "../../core/kube/status.ts";
import { SAMPLE } from "../../core/probe.ts";
import { say } from "../../text/say.ts";
import { serviceParams } from "../kinds/service.ts";
import { buildRequest } from "../request/build.ts";
import { clusterLookup, createResolver } from "./cluster-dns.ts";
import type { AgentLink } from "./link.ts";
import { createPod } from "./pod.ts";
import { chooseRequest, servesQuickly, tryRequest } from "./try-request.ts";

const { signal } = new AbortController();

test.each([
  [["200", "200", "200", "200", "200"], 200],
  [["302", "302", "302", "302", "302"], 302],
  [["200", "200", "204", "200", "200"], undefined],
])("after the statuses %j, the probe expects %s", async (statuses, expected) => {
  const request = await buildRequest(
    { url: "http://web.test" },
    { kube: null, shell: undefined },
    signal,
  );
  const left = [...statuses];
  const ask = async () => ({ nowMs: 0, answer: { code: SAMPLE.ok, detail: left.shift() ?? "" } });
  expect((await tryRequest({ ask }, request, 1000, signal)).status).toBe(expected);
});

test.each([
  ["a page that is missing", SAMPLE.status4xx, "404", false, "tcp:"],
  ["a broken page", SAMPLE.status5xx, "500", false, "http:"],
  ["another protocol", SAMPLE.other, "HPE_INVALID_CONSTANT", true, "tcp:"],
  ["silence on a port that only may speak HTTP", SAMPLE.deadline, "", true, "tcp:"],
])(
  "after %s (%i, %j), a guess being %s, the probe uses %s",
  async (_name, code, detail, isGuess, scheme) => {
    const build = async (url: string) => ({
      settings: { url },
      request: await buildRequest({ url }, { kube: null, shell: undefined }, signal),
    });
    const [page, bare] = [await build("http://web.test:3000"), await build("tcp://web.test:3000")];
    const ask = async () => ({ nowMs: 0, answer: { code, detail } });
    const { request } = await chooseRequest({ ask }, { ...page, isGuess }, [bare], 1000, signal);
    expect(new URL(request.url).protocol).toBe(scheme);
  },
);

test.each([
  ["200", [10], true],
  ["200", [900, 10], true],
  ["200", [10, 900, 10], false],
  ["302", [10], false],
])("a front page that answers %s in %j ms is asked: %s", async (detail, timesMs, isAsked) => {
  const request = await buildRequest(
    { url: "http://web.test" },
    { kube: null, shell: undefined },
    signal,
  );
  const left = [...timesMs];
  const ask: AgentLink["ask"] = async (question) => {
    const isLate = question.op === "try" && (left.shift() ?? 10) > question.deadlineMs;
    return { nowMs: 0, answer: { code: isLate ? SAMPLE.deadline : SAMPLE.ok, detail } };
  };
  expect(await servesQuickly({ ask }, request, 2000, signal)).toBe(isAsked);
});

test("later lookups skip the cluster's other domains, but still ask those that go upstream", async () => {
  const asked: string[] = [];
  const resolve = async (name: string): Promise<string[]> =>
    asked.push(name) && name === "db.example.test" ? ["10.0.0.9"] : [];
  const conf =
    "search shop.svc.cluster.local svc.cluster.local cluster.local corp.test\noptions ndots:5\n";
  const lookup = promisify(
    clusterLookup(conf, 1000, () => ({ resolve4: resolve, resolve6: resolve })),
  );
  expect(await lookup("db.example.test", {})).toBe("10.0.0.9");
  expect(asked.splice(0)).toHaveLength(5);
  await lookup("db.example.test", {});
  expect(asked).toEqual(["db.example.test.corp.test", "db.example.test"]);
});

test("the probing pod omits runAsUser if the cluster rejects it, as OpenShift does", async () => {
  const kube = fakeKube();
  kube.put("serviceaccounts", { metadata: { namespace: "firedrill-probes", name: "default" } });
  const users: unknown[] = [];
  const create = async (
    _resource: string,
    pod: Pod & { spec: { securityContext: { runAsUser?: number } } },
  ) => {
    users.push(pod.spec.securityContext.runAsUser);
    if (users.length === 1)
      throw new KubeError("KUBE_FORBIDDEN", say`no`, {
        code: 403,
        reason: "Forbidden",
        message: "runAsUser: Invalid value",
        retryAfterS: null,
        causes: [],
      });
  };
  const request = {
    runId: "run",
    params: serviceParams.parse({}),
    place: { zone: null, nodes: ["a"] },
    silenceMs: 1000,
  };
  await createPod({ ...kube, create } as never, request, signal);
  expect(users).toEqual([expect.any(Number), undefined]);
});

test("a resolver takes a deadline with a fraction", () => {
  expect(() => createResolver(14_012.3)).not.toThrow();
});
