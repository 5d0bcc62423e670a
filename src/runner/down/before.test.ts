import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import type { KubeObject } from "../../core/kube/objects.ts";
import { readBefore } from "./before.ts";

const ago = (seconds: number) => new Date(Date.now() - seconds * 1000).toISOString();
const labels = { app: "loop" };

/** A Deployment whose one pod is ready, and has run for `runsS` since an exit after `ranS`. */
function read(
  ranS: number,
  runsS: number,
  { restartCount = 5, livenessProbe, ...exit }: Record<string, unknown>,
) {
  const kube = fakeKube();
  const metadata = { namespace: "shop", name: "loop", labels };
  const spec = { replicas: 1, selector: { matchLabels: labels } };
  kube.put("deployments", { metadata, spec, status: { availableReplicas: 1 } } as KubeObject);
  const container = {
    name: "main",
    restartCount,
    state: { running: { startedAt: ago(runsS) } },
    lastState: { terminated: { startedAt: ago(1000 + ranS), finishedAt: ago(1000), ...exit } },
  };
  const conditions = [{ type: "Ready", status: "True" }];
  kube.put("pods", {
    metadata,
    spec: { containers: [{ name: "main", livenessProbe }] },
    status: { conditions, containerStatuses: [container] },
  } as KubeObject);
  return readBefore(kube, { waitMs: 0 }, new AbortController().signal);
}

test.each([
  ["between two crashes", 20, 5, { exitCode: 1 }, true],
  ["that keeps running out of memory", 20, 5, { exitCode: 137, reason: "OOMKilled" }, true],
  ["that has outlived its last run", 20, 60, { exitCode: 1 }, false],
  ["that exited once after a long run", 3600, 5, { exitCode: 1 }, false],
  ["that has exited only once", 20, 5, { exitCode: 1, restartCount: 1 }, false],
  ["that keeps failing its liveness probe", 20, 5, { exitCode: 137, livenessProbe: {} }, true],
  ["that a drill killed", 20, 5, { exitCode: 137, reason: "Error" }, false],
])("a ready pod %s", async (_name, ranS, runsS, exit, isDown) => {
  const { alreadyDown, working } = await read(ranS, runsS, exit);
  expect([alreadyDown, working].map((some) => some.map(({ name }) => name))).toEqual(
    isDown ? [["shop/loop"], []] : [[], ["shop/loop"]],
  );
});
