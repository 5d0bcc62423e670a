import { describe, expect, test, vi } from "vitest";
import { restoredCopies } from "../../src/features/backups/report/facts.ts";
import { ARGOCD, FLUX, startArgoCd, startFlux } from "../pod/support/gitops.ts";
import { admin, applyIn, PATIENTLY, startPodLab, whyNoCluster } from "../pod/support/lab.ts";
import { needs } from "../support/needs.ts";

const [metadata, labels] = [{ name: "web", namespace: "site" }, { app: "web" }];
const pod = {
  terminationGracePeriodSeconds: 0,
  containers: [{ name: "web", image: "registry.k8s.io/pause:3.10" }],
};
const IN_GIT = [
  { apiVersion: "v1", kind: "Namespace", metadata: { name: "site" } },
  {
    apiVersion: "v1",
    kind: "Service",
    metadata,
    spec: { selector: labels, ports: [{ port: 80 }] },
  },
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata,
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  },
];
const PLAYBOOK = ["--set", "namespace=site", "data/gitops-rebuild"];
const password = (): string =>
  atob(admin("-n", "site", "get", "secret", "by-hand", "-o", "jsonpath={.data.password}"));

for (const [tool, program, start] of [
  ["Argo CD", ARGOCD, startArgoCd],
  ["Flux", FLUX, startFlux],
] as const) {
  describe(
    tool,
    needs(whyNoCluster ?? (program === "" ? `it needs ${tool}: .ci/full data` : null)),
    () => {
      test("rebuilds a namespace, and names and restores hand-made objects, also after kill -9", async () => {
        admin("delete", "namespace", "site", "--ignore-not-found");
        using _tool = await start(IN_GIT);
        await vi.waitFor(
          () => admin("-n", "site", "rollout", "status", "deployment/web", "--timeout=60s"),
          PATIENTLY,
        );
        await using lab = await startPodLab(PLAYBOOK);
        const run = ["run", "--target", lab.target, ...PLAYBOOK];
        const uid = admin("get", "namespace", "site", "-o", "jsonpath={.metadata.uid}");
        const ownerReferences = [{ apiVersion: "v1", kind: "Namespace", name: "site", uid }];
        applyIn("gitops", {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "owned", ownerReferences },
        });
        applyIn("site", {
          apiVersion: "v1",
          kind: "Service",
          metadata: { name: "front" },
          spec: { type: "LoadBalancer", ports: [{ port: 80 }] },
        });
        const refused = await lab.cli.run(run);
        const said = (refused.stdout + refused.stderr).replace(/\s+/g, " ");
        expect([refused.code, said]).toEqual([
          5,
          expect.stringContaining('accept: ["ConfigMap gitops/owned","Service site/front"]'),
        ]);
        admin("-n", "gitops", "delete", "configmap", "owned");
        admin("-n", "site", "delete", "service", "front");

        const whole = await lab.cli.run(run);
        expect(
          [whole.code, lab.cli.record().objectives[0]?.verdict],
          whole.stdout + whole.stderr,
        ).toEqual([0, "met"]);

        applyIn("site", {
          apiVersion: "v1",
          kind: "Secret",
          metadata: { name: "by-hand" },
          stringData: { password: "only-here" },
        });
        const { code, stdout, stderr } = await lab.cli.run(run);
        const things = restoredCopies(lab.cli.record())[0]?.things.map(({ what, state, note }) =>
          `${what} ${state} ${note}`.trim(),
        );
        expect([code, things], stdout + stderr).toEqual([
          1,
          [
            "Secret site/by-hand missing it is not in git",
            "Namespace site back",
            "Deployment site/web back",
            "Service site/web back",
          ],
        ]);
        expect(password()).toBe("only-here");

        const { child, ended } = lab.cli.start(run);
        await vi.waitFor(() => expect(admin("get", "namespace", "site")).toContain("Terminating"), {
          ...PATIENTLY,
          interval: 300,
        });
        child.kill("SIGKILL");
        await ended;
        expect([(await lab.cli.run(["recover"])).code, password()]).toEqual([0, "only-here"]);
        admin("-n", "site", "rollout", "status", "deployment/web", "--timeout=60s");
      });
    },
  );
}
