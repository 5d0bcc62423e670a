// The state that fake operations act on.

import { createError } from "../../../src/core/errors.ts";
import { STEP_LABEL } from "../../../src/core/kube/client.ts";
import type { KubeObject } from "../../../src/core/kube/objects.ts";
import type { Op, OpOf } from "../../../src/core/operations/index.ts";
import { say } from "../../../src/text/say.ts";
import type { Json } from "../../../src/util/json.ts";
import { type FakeCluster, type FakeData, member } from "../fake-cluster.ts";
import type { FakeControlPlane } from "../fake-components.ts";
import type { FakeSite } from "../fake-machines.ts";

/** Reading a layer that the target lacks throws. */
export interface FakeWorld {
  readonly cluster: FakeCluster;
  readonly plane: FakeControlPlane;
  readonly site: FakeSite;
  readonly machines: FakeSite["machines"] | undefined;
  /** For an operation that is made of others. */
  readonly perform: (op: Op) => Json;
}

/** One entry for each operation of a family. */
export type Fakes<Family extends readonly { readonly name: Op["op"] }[]> = {
  readonly [Name in Family[number]["name"]]: (op: OpOf<Name>, world: FakeWorld) => Json;
};

export function reachApi({ kube }: FakeControlPlane): FakeControlPlane["kube"] {
  if (kube.servers.every((name) => kube.down.has(name)))
    throw createError("KUBE_UNREACHABLE", say`no API server answers`);
  return kube;
}

export function memberData(cluster: FakeCluster, name: string): FakeData {
  const data = member(cluster, name).data;
  if (data === null) throw new Error(`${name} has no data`);
  return data;
}

/** A copy of the object with our step label set, or removed for null. */
export function withStepLabel(object: KubeObject, mark: string | null): KubeObject {
  const { [STEP_LABEL]: _, ...labels } = object.metadata.labels ?? {};
  return {
    ...object,
    metadata: {
      ...object.metadata,
      labels: mark === null ? labels : { ...labels, [STEP_LABEL]: mark },
    },
  };
}
