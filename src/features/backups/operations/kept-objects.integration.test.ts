import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { bringObjectsBack, keepObjects } from "./kept-objects.ts";

const { signal } = new AbortController();

const ownedBy = (uid: string) => [{ kind: "ConfigMap", name: "owner", uid }];
const secret = (name: string, password: string) => ({
  metadata: { name, ownerReferences: ownedBy("old") },
  data: { password },
});

test("an owned Secret that stays missing is put back under its new owner, and a replaced value is kept", async () => {
  let stored: Record<string, object[]> = {
    configmaps: [{ metadata: { name: "owner", uid: "old" } }],
    secrets: [secret("lost", "first"), secret("generated", "first")],
  };
  const verbs = ["list", "create"];
  const resources = [
    { name: "secrets", kind: "Secret", namespaced: true, verbs },
    { name: "configmaps", kind: "ConfigMap", namespaced: true, verbs },
  ];
  const raw = async (path: string, { post }: { post?: { metadata: object } }) => {
    const items = stored[/(\w+)(?:\?|$)/.exec(path)?.[1] ?? ""];
    if (post !== undefined) items?.push({ ...post, metadata: { ...post.metadata, uid: "new" } });
    return { status: 200, body: JSON.stringify({ resources, items }) };
  };
  const kube = { raw, get: async () => ({ metadata: { name: "shop" } }) } as unknown as KubeClient;
  const place = { namespace: "shop", file: join(scratchFolder(), "kept.json") };

  await keepObjects(place, kube, signal);
  stored = { configmaps: [], secrets: [secret("generated", "second")] };
  await bringObjectsBack(place, kube, signal);

  expect(stored["secrets"]).toMatchObject([
    secret("generated", "second"),
    { metadata: { name: "lost", ownerReferences: ownedBy("new") }, data: { password: "first" } },
  ]);
  const replaced = `${place.file}.replaced`;
  expect(JSON.parse(readFileSync(replaced, "utf8"))).toEqual([secret("generated", "first")]);
  expect(statSync(replaced).mode & 0o077).toBe(0);
});
