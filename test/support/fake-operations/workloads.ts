import { createError } from "../../../src/core/errors.ts";
import { REPLICAS_ANNOTATION } from "../../../src/core/kube/client.ts";
import type { Pod, Workload } from "../../../src/core/kube/objects.ts";
import { podOwnerName } from "../../../src/core/kube/pod-owner.ts";
import type { workloadOperations } from "../../../src/core/operations/workloads.ts";
import { say } from "../../../src/text/say.ts";
import { type Fakes, reachApi, withStepLabel } from "./world.ts";

export const workloadFakes: Fakes<typeof workloadOperations> = {
  "kube.scale": (op, { plane }) => {
    const kube = reachApi(plane);
    const object = kube
      .all<Workload>(op.resource)
      .find(({ metadata }) => metadata.name === op.name && metadata.namespace === op.namespace);
    if (object === undefined)
      throw createError("KUBE_CALL_FAILED", say`no ${op.resource} ${op.namespace}/${op.name}`);
    const { [REPLICAS_ANNOTATION]: before, ...annotations } = object.metadata.annotations ?? {};
    const noted =
      op.tag === null
        ? annotations
        : { ...annotations, [REPLICAS_ANNOTATION]: before ?? String(object.spec?.replicas ?? 1) };
    const metadata = { ...withStepLabel(object, op.tag).metadata, annotations: noted };
    kube.put(op.resource, {
      ...object,
      metadata,
      spec: { ...object.spec, replicas: op.replicas },
    } as Workload);
    return { replicas: op.replicas };
  },
  "release.change": ({ to }) => ({
    to,
    status: "done",
    tookMs: 0,
    workloads: { added: [], removed: [], replaced: ["demo/web"], stuck: [] },
    jobs: [],
  }),
  "kube.restart": (op, { plane }) => {
    const kube = reachApi(plane);
    const names = new Set(op.workloads.map(({ namespace, name }) => `${namespace}/${name}`));
    for (const pod of kube.all<Pod>("pods").filter((each) => names.has(podOwnerName(each))))
      kube.drop("pods", pod.metadata.namespace, pod.metadata.name);
    return { unfinished: [] };
  },
  "kube.evictInTurn": (op, { plane }) => ({
    turns: op.workloads.map(({ namespace, workload, pods }) => {
      for (const { name } of pods) reachApi(plane).drop("pods", namespace, name);
      return { workload, evicted: pods.map(({ name }) => name), status: "done", message: "" };
    }),
  }),
  "kube.awaitRollouts": () => ({ changed: ["demo/web"], unfinished: [] }),
  "kube.deletePods": (op, { plane }) => {
    const kube = reachApi(plane);
    for (const { name, uid } of op.pods) {
      const found = kube
        .all<Pod>("pods")
        .find(({ metadata }) => metadata.namespace === op.namespace && metadata.uid === uid);
      if (found !== undefined) kube.drop("pods", op.namespace, name);
    }
    return { deleted: op.pods.length };
  },
};
