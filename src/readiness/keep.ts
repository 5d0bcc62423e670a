// Trims API objects to the few fields that rules use.
import type { Node } from "../core/kube/objects.ts";
import { isObject } from "../util/json.ts";
import type { AnyObject } from "./read-list.ts";
import type { AggregatedApi, SeenPod, SeenWorkload, Webhook } from "./seen.ts";
import { requireShape, type Shape, type Shaped } from "./shapes.ts";
import { controllerOf } from "./workloads.ts";

/** The value at a path of keys, or undefined. */
export function at(value: unknown, ...keys: readonly string[]): unknown {
  return keys.reduce<unknown>((found, key) => (isObject(found) ? found[key] : undefined), value);
}

export function textAt(value: unknown, ...keys: readonly string[]): string {
  const found = at(value, ...keys);
  return typeof found === "string" ? found : "";
}

export function objectsAt(value: unknown, ...keys: readonly string[]): readonly AnyObject[] {
  const found = at(value, ...keys);
  return Array.isArray(found) ? (found as readonly unknown[]).filter(isObject) : [];
}

function textsAt(value: unknown, ...keys: readonly string[]): readonly string[] {
  const found = at(value, ...keys);
  return Array.isArray(found) ? found.map(String) : [];
}

/** Validates an object and drops its managedFields. */
export function keepWhole<S extends Shape>(shape: S, object: AnyObject): Shaped[S] {
  const whole = requireShape(shape, object);
  const { managedFields: _fields, ...metadata } = whole.metadata;
  return { ...whole, metadata };
}

export function keepNode(object: AnyObject): Node {
  const { spec, status, ...rest } = keepWhole("Node", object);
  const { conditions, nodeInfo, capacity } = status ?? {};
  const addresses = objectsAt(status, "addresses").map((each) => ({ type: textAt(each, "type"), address: textAt(each, "address") }));
  return {
    ...rest,
    ...(spec && { spec }),
    status: {
      ...(conditions && { conditions }),
      ...(nodeInfo && { nodeInfo }),
      ...(capacity && { capacity }),
      ...(addresses.length > 0 && { addresses }),
    },
  };
}

export function keepPod(object: AnyObject): SeenPod {
  const { metadata, status: { conditions = [] } = {} } = requireShape("Pod", object);
  const containers = objectsAt(object, "spec", "containers");
  const owner = controllerOf(metadata);
  const priority = at(object, "spec", "priority");
  const unplaced = conditions.find(
    ({ type, status, reason }) => type === "PodScheduled" && status === "False" && reason === "Unschedulable",
  );
  const asks = (container: AnyObject): boolean =>
    ["cpu", "memory"].some((resource) => at(container, "resources", "requests", resource) !== undefined);
  return {
    namespace: metadata.namespace ?? "",
    name: metadata.name,
    labels: metadata.labels ?? {},
    node: textAt(object, "spec", "nodeName") || null,
    phase: textAt(object, "status", "phase"),
    ready: conditions.some(({ type, status }) => type === "Ready" && status === "True"),
    leaving: metadata.deletionTimestamp !== undefined,
    createdAt: metadata.creationTimestamp ?? "",
    unschedulable: unplaced === undefined ? null : (unplaced.message ?? ""),
    owner: owner === null ? null : { kind: owner.kind, name: owner.name },
    runsToEnd: owner?.kind === "Job" || ["Never", "OnFailure"].includes(textAt(object, "spec", "restartPolicy")),
    priority: typeof priority === "number" ? priority : 0,
    priorityClass: textAt(object, "spec", "priorityClassName"),
    hasOwnScheduler: !["", "default-scheduler"].includes(textAt(object, "spec", "schedulerName")),
    container: textAt(containers[0], "name"),
    isStatic: metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined,
    withoutRequests: containers.filter((container) => !asks(container)).map((container) => textAt(container, "name")),
    images: containers.map((container) => textAt(container, "image")),
    args: [...textsAt(containers[0], "command"), ...textsAt(containers[0], "args")],
  };
}

export function keepWorkload(kind: SeenWorkload["kind"]): (object: AnyObject) => SeenWorkload {
  return (object) => {
    const { metadata, spec, status } = keepWhole("Workload", object);
    const { replicas, selector } = spec ?? {};
    return {
      kind,
      metadata,
      spec: { ...(replicas !== undefined && { replicas }), ...(selector && { selector }) },
      ...(status && { status }),
    };
  };
}

/** All webhooks of one configuration. */
export function keepWebhooks(object: AnyObject): readonly Webhook[] {
  return objectsAt(object, "webhooks").map((webhook) => {
    const [namespace, name] = [textAt(webhook, "clientConfig", "service", "namespace"), textAt(webhook, "clientConfig", "service", "name")];
    return {
      configuration: textAt(object, "metadata", "name"),
      name: textAt(webhook, "name"),
      // Fail is the default in v1.
      failClosed: textAt(webhook, "failurePolicy") !== "Ignore",
      service: name === "" ? null : { namespace, name },
    };
  });
}

export function keepAggregated(object: AnyObject): AggregatedApi {
  const conditions = objectsAt(object, "status", "conditions");
  const available = conditions.find((condition) => textAt(condition, "type") === "Available");
  return {
    name: textAt(object, "metadata", "name"),
    available: textAt(available, "status") === "True",
    why: textAt(available, "message"),
  };
}
