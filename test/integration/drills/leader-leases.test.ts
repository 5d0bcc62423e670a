import { expect, test } from "vitest";
import { leaseHeld } from "../../../src/assertions/lease-held.ts";
import { readControlPlaneStatus } from "../../../src/clients/kube/control-plane-status.ts";
import type { CheckContext } from "../../../src/core/assertion.ts";
import type { Lease } from "../../../src/core/kube/objects.ts";
import { SAMPLE } from "../../../src/core/probe.ts";
import { kubeRedundancyProber } from "../../../src/probes/probers/kube-redundancy.ts";
import { type FakeKube, fakeKube } from "../../support/fake-kube.ts";
import { sampleContext } from "../../support/kube-samples.ts";

const { signal } = new AbortController();

function cluster(gitVersion: string, group: string, holders: Record<string, string>) {
  const fake = fakeKube();
  for (const [id, holderIdentity] of Object.entries(holders)) {
    const [namespace = "", name = ""] = id.split("/");
    const lease: Lease = {
      metadata: { namespace, name },
      spec: { holderIdentity, leaseDurationSeconds: 137 },
    };
    fake.put("leases", lease);
  }
  const raw: FakeKube["raw"] = async () => ({
    status: 200,
    body: JSON.stringify({ gitVersion, groups: [{ name: group }] }),
  });
  const kube = { ...fake, raw, [Symbol.dispose]: () => undefined };
  return {
    kube,
    check: (lease: string) =>
      leaseHeld.bind({ lease })({ target: { kube }, signal } as unknown as CheckContext),
    takeSample: async () => {
      using samples = kubeRedundancyProber(sampleContext({ endpoint: "-" }), () => kube);
      return await samples.sample(0);
    },
  };
}

test("OpenShift's scheduler lease is read from its own namespace", async () => {
  const { kube, check, takeSample } = cluster("v1.34.4", "config.openshift.io", {
    "kube-system/kube-controller-manager": "a",
    "kube-system/kube-scheduler": "",
    "openshift-kube-scheduler/kube-scheduler": "b",
  });
  const servers = kube.servers.map((name) => ({ name, up: true }));
  const { leases } = await readControlPlaneStatus(
    { kube, servers, holders: () => (identity) => identity },
    signal,
  );
  expect(leases.map(({ holder }) => holder)).toEqual(["a", "b"]);
  expect(await takeSample()).toBe(SAMPLE.ok);
  kube.drop("leases", "openshift-kube-scheduler", "kube-scheduler");
  expect((await check("kube-scheduler")).observed).toBe(
    "there is no lease openshift-kube-scheduler/kube-scheduler",
  );
  expect(await takeSample()).toBe(SAMPLE.other);
});

test.each([
  ["v1.34.4+k3s1", {}, true],
  ["v1.34.4+k3s1", { "kube-system/kube-scheduler": "" }, false],
  ["v1.34.4", {}, false],
])("%s with leases %j is healthy: %s", async (gitVersion, holders, isHealthy) => {
  const { check, takeSample } = cluster(gitVersion, "apps", holders);
  expect([(await check("both")).ok, (await takeSample()) === SAMPLE.ok]).toEqual([
    isHealthy,
    isHealthy,
  ]);
});
