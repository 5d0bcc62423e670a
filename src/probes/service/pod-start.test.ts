import { expect, test } from "vitest";
import type { KubeClient } from "../../core/kube/client.ts";
import { awaitPod } from "./pod.ts";

test.each([
  "ErrImagePull",
  "InvalidImageName",
  "ImageInspectError",
  "RegistryUnavailable",
  "SignatureValidationFailed",
])("a probing pod that waits with %s is refused at the first check", async (reason) => {
  const stop = new AbortController();
  let checks = 0;
  const get = async () => {
    if (++checks > 1) stop.abort(new Error("it went on waiting"));
    return { status: { containerStatuses: [{ name: "client", state: { waiting: { reason } } }] } };
  };
  const pod = { namespace: "probes", name: "client", token: "" };
  await expect(
    awaitPod({ get } as unknown as KubeClient, pod, "node:24", async () => null, stop.signal),
  ).rejects.toMatchObject({
    code: "CANARY_REFUSED",
    message: `the probing pod can't run "node:24" (${reason})`,
  });
});
