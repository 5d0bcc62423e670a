import { expect, test } from "vitest";
import { kubeadmRebuild } from "./kubeadm.ts";

function blocks(api: string, issuers: readonly string[], fullAtBytes: number | null = null) {
  const command = issuers.map((issuer) => `--service-account-issuer=${issuer}`);
  const pod = {
    metadata: { labels: { component: "kube-apiserver" } },
    spec: { containers: [{ command }] },
  };
  const data = { ClusterConfiguration: `apiVersion: kubeadm.k8s.io/${api}` };
  const settings = new Map([["kubeadm-config", { data }]]);
  const { restore, join } = kubeadmRebuild
    .blueprint({ nodes: [], staticPods: [pod], settings, fullAtBytes })
    .steps([]);
  return { init: restore[2]?.code, second: join[1]?.code };
}

test.each(["v1beta3", "v1beta4"])("%s keeps repeated flags in order", (api) => {
  const { init, second } = blocks(api, ["z", "m", "a"]);
  expect(init).toMatch(/: "z".*InitConfiguration.*issuer=m.*issuer=a.*patches: .*kubeadm init --/s);
  expect(init).not.toMatch(/: "[ma]"/);
  expect(second).toMatch(/apiserver\+json.*issuer=m.*issuer=a.*patches: .*kubeadm join/s);
  expect(blocks(api, ["z"]).init).not.toContain("patches");
});

test("a full etcd needs etcdctl at once, and its alarm is cleared however late it starts", () => {
  const { init } = blocks("v1beta4", [], 1);
  expect(init).toMatch(/^etcdctl version$.*alarm disarm/ms);
  expect(init).not.toContain("timeout");
});
