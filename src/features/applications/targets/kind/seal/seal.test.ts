import { expect, test } from "vitest";
import { errorAndAdvice, type FiredrillError } from "../../../../../core/errors.ts";
import type { KubeClient } from "../../../../../core/kube/client.ts";
import type { KindContainer } from "../../../../../targets/kind/cluster.ts";
import { messageText } from "../../../../../text/say.ts";
import { sealCluster } from "./seal.ts";

test.each([
  ["kube-proxy is in nftables mode", { data: { "config.conf": "kind: a\nmode: nftables\n" } }],
  ["the cluster has no kube-proxy", null],
])("a seal is refused if %s, and the refusal names the way out", async (why, settings) => {
  const kube = { get: async () => settings } as unknown as KubeClient;
  const containers = [{ role: "control-plane" } as KindContainer];
  const request = { containers, allowedHosts: [], redirects: new Map() };
  const sealing = sealCluster(kube, request, new AbortController().signal);
  const error = (await sealing.catch((thrown: unknown) => thrown)) as FiredrillError;
  expect(error.code).toBe("GUARD_REFUSED");
  expect(messageText(errorAndAdvice(error))).toMatch(new RegExp(`${why}.*--unsealed`, "s"));
});
