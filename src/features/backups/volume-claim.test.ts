import { expect, test } from "vitest";
import type { VolumePlace } from "../../core/backup/volume-access.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { IMAGES } from "../../core/versions.ts";
import { inspectClaim } from "./volume-claim.ts";

const KIND_HELPER = "docker.io/kindest/local-path-helper:v20241212-8ac705d0";

test.each([
  [[KIND_HELPER], IMAGES.busybox],
  [[KIND_HELPER, "docker.io/library/debian:12"], "docker.io/library/debian:12"],
])("a node with %j reads a claim with %s", async (names, image) => {
  const node = { metadata: { name: "w-1" }, status: { images: [{ names }] } };
  const kube = {
    get: async () => ({ status: { phase: "Bound" } }),
    list: async (resource: string) => ({ items: resource === "nodes" ? [node] : [] }),
  } as unknown as KubeClient;
  const place = { namespace: "backups", claim: "etcd" } as VolumePlace;
  expect(await inspectClaim(kube, place, {}, new AbortController().signal)).toEqual({
    node: null,
    image,
  });
});
