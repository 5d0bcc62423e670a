// Detects a cluster's layout from its API, or uses the last known one if the API is down.

import { join } from "node:path";
import { z } from "zod";
import { chooseLayout, layoutOf, PLAIN_FOLDER } from "../../nodes/layouts/index.ts";
import type { Layout } from "../../nodes/layouts/layout.ts";
import { recall, remember } from "../cluster/connection/remembered.ts";
import type { ApiLook } from "./api.ts";

const choiceSchema = z.union([
  z.object({ name: z.literal("kubeadm") }),
  z.object({ name: z.enum(["k3s", "rke2"]), dataDir: z.string().regex(PLAIN_FOLDER) }),
]);

/** `dir` is the cluster's private folder, which has to exist. */
export function layoutOfCluster(api: ApiLook | null, dir: string): Layout {
  const file = join(dir, "layout.json");
  const nodes = (api?.nodes ?? []).toSorted((a, b) => Number(b.controlPlane) - Number(a.controlPlane));
  if (nodes.length === 0) return layoutOf(recall(file, choiceSchema) ?? { name: "kubeadm" });
  const choice = chooseLayout(nodes.map(({ object }) => object));
  remember(file, choice);
  return layoutOf(choice);
}
