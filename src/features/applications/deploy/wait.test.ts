import { expect, test } from "vitest";
import type { KubeClient } from "../../../core/kube/client.ts";
import { readObjects } from "./wait.ts";

test("a deployment doesn't wait for a probing pod that an earlier run left behind", async () => {
  const pods = ["shop", "firedrill-probes"].map((namespace) => ({
    metadata: { namespace, name: "a" },
  }));
  const list = async (resource: string) => ({ items: resource === "pods" ? pods : [] });
  const read = await readObjects({ list } as unknown as KubeClient, new AbortController().signal);
  expect(read.pods).toEqual([pods[0]]);
});
