import { expect, test } from "vitest";
import type { KubeClient } from "../../core/kube/client.ts";
import type { RehearseOp } from "../../features/backups/targets/rehearsal/backup.ts";
import { clusterBackups, tieToCluster } from "./backups.ts";

const OP: RehearseOp = {
  op: "backup.rehearse",
  tag: "t",
  from: "/backups",
  apiServer: true,
  encryptionConfig: null,
  compareWith: null,
};

test("a backup that is rehearsed for a cluster must be that cluster's", async () => {
  const tie = (body: string) => {
    const kube = { raw: async () => ({ body }) } as unknown as KubeClient;
    return tieToCluster(OP, { name: "shop", kube }, new AbortController().signal);
  };
  expect(await tie('{"metadata":{"uid":"u1"}}')).toMatchObject({
    compareWith: { cluster: "u1", mustMatch: true },
  });
  await expect(tie('{"code":403}')).rejects.toThrow("cannot tell whose backup");
});

test("a claim is never read from whichever cluster kubectl points at", () => {
  const host = {
    home: "/h",
    cwd: "/h",
    env: { HOME: "/h" },
    mayInstall: false,
    onProgress: () => undefined,
  };
  const { needs } = clusterBackups(host, { name: "shop", dir: "/h", kube: null });
  expect(() => needs({ ...OP, from: "pvc://ops/backups/etcd" }, [])).toThrow("which cluster");
});
