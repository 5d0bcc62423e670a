// Client for a cluster's API servers. It uses its own transport and never retries.

import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";
import { confineKube } from "../../core/kube/confine.ts";
import type { KubeObject } from "../../core/kube/objects.ts";
import { kubeErrorStatus } from "../../core/kube/status.ts";
import { monoMs } from "../../util/clock.ts";
import { accessReviewSpec } from "./access-review.ts";
import { listAll } from "./list.ts";
import { apiPath, describeCall, typeMeta } from "./paths.ts";
import { execInPod } from "./pod-exec.ts";
import { openTransport } from "./transport.ts";
import { openKubeWatch } from "./watch.ts";

const DEADLINE_MS = 5000;
/**
 * The API server itself tries an eviction up to 20 times, 500 ms apart
 * (pkg/registry/core/pod/storage/eviction.go, EvictionsRetry).
 */
const EVICT_DEADLINE_MS = 15_000;

/** Opens a client with its own sockets. Nothing is loaded or dialled before the first call. */
export function openKube(connection: KubeConnection): KubeClient & Disposable {
  return confineKube(openClient(connection), connection.namespaces);
}

function openClient(connection: KubeConnection): KubeClient & Disposable {
  const transport = openTransport(connection);
  const watches = new Set<Disposable>();
  return {
    servers: connection.servers.map(({ name }) => name),
    ...(connection.canaries === undefined ? {} : { canaries: connection.canaries }),
    list: async (resource, query, signal) => {
      await transport.ready();
      // One deadline covers all pages.
      const untilMs = monoMs() + (query.deadlineMs ?? DEADLINE_MS);
      return listAll(transport, resource, query, () => untilMs - monoMs(), signal);
    },
    get: async <T extends KubeObject>(
      ...[resource, name, query, signal]: Parameters<KubeClient["get"]>
    ) => {
      const { server, namespace, cached, deadlineMs = DEADLINE_MS } = query;
      const place = { resource, namespace, name };
      const path = apiPath(place, cached === true ? { resourceVersion: "0" } : {});
      return orWhenGone<T | null>(
        null,
        transport.call(
          { ask: describeCall("get", place, server), method: "GET", path },
          deadlineMs,
          signal,
        ),
      );
    },
    create: async (resource, object, query, signal) => {
      const {
        server,
        namespace = object.metadata.namespace,
        dryRun,
        deadlineMs = DEADLINE_MS,
      } = query;
      const place = { resource, namespace };
      const body = { ...typeMeta(resource), ...object };
      const path = apiPath(place, dryRun === true ? { dryRun: "All" } : {});
      return transport.call(
        { ask: describeCall("create", place, server), method: "POST", path, body },
        deadlineMs,
        signal,
      );
    },
    patch: async (resource, name, patch, query, signal) => {
      const { server, namespace, subresource, deadlineMs = DEADLINE_MS } = query;
      const place = {
        resource,
        namespace,
        name,
        ...(subresource === undefined ? {} : { subresource }),
      };
      const contentType = "application/merge-patch+json";
      const request = {
        ask: describeCall("patch", place, server),
        method: "PATCH",
        path: apiPath(place),
        contentType,
        body: patch,
      } as const;
      return transport.call(request, deadlineMs, signal);
    },
    remove: async (resource, name, query, signal) => {
      const { server, namespace, uid, deadlineMs = DEADLINE_MS } = query;
      const place = { resource, namespace, name };
      const body = {
        apiVersion: "v1",
        kind: "DeleteOptions",
        ...deleteOptions(uid, query.gracePeriodSeconds),
      };
      const request = {
        ask: describeCall("delete", place, server),
        method: "DELETE",
        path: apiPath(place),
        body,
      } as const;
      return orWhenGone(
        false,
        transport.call(request, deadlineMs, signal).then(() => true),
      );
    },
    evict: async ({ namespace, name, uid }, query, signal) => {
      const { server, deadlineMs = EVICT_DEADLINE_MS } = query;
      const place = { resource: "pods", namespace, name, subresource: "eviction" } as const;
      const options = { deleteOptions: deleteOptions(uid, query.gracePeriodSeconds) };
      const body = {
        apiVersion: "policy/v1",
        kind: "Eviction",
        metadata: { namespace, name },
        ...options,
      };
      const request = {
        ask: describeCall("create", place, server, "evict"),
        method: "POST",
        path: apiPath(place),
        body,
      } as const;
      return orWhenGone(
        false,
        transport.call(request, deadlineMs, signal).then(() => true),
      );
    },
    watch: (resource, query, handlers) => {
      const watch = openKubeWatch(transport, resource, query, handlers);
      watches.add(watch);
      return {
        [Symbol.dispose]: () => {
          watches.delete(watch);
          watch[Symbol.dispose]();
        },
      };
    },
    allows: async (access, signal) => {
      const resource = "selfsubjectaccessreviews";
      const ask = {
        verb: "create",
        what: resource,
        server: null,
        permission: { verb: "create", resource, namespace: null },
      };
      const body = {
        apiVersion: "authorization.k8s.io/v1",
        kind: "SelfSubjectAccessReview",
        spec: accessReviewSpec(access),
      };
      const path = `/apis/authorization.k8s.io/v1/${resource}`;
      const answer = await transport.call<{ readonly status?: { readonly allowed?: boolean } }>(
        { ask, method: "POST", path, body },
        DEADLINE_MS,
        signal,
      );
      return answer.status?.allowed === true;
    },
    raw: async (path, { server, deadlineMs = DEADLINE_MS, as, post }, signal) => {
      const [verb, method] =
        post === undefined ? (["get", "GET"] as const) : (["create", "POST"] as const);
      const ask = {
        verb,
        what: path,
        server: server ?? null,
        permission: { verb, resource: path, namespace: null },
      };
      const headers = as === undefined ? {} : { "Impersonate-User": as };
      const { status, body } = await transport.send(
        { ask, method, path, headers, body: post },
        deadlineMs,
        signal,
      );
      return { status, body };
    },
    exec: async (command, signal) => execInPod(transport, command, signal),
    [Symbol.dispose]: () => {
      for (const watch of watches) watch[Symbol.dispose]();
      watches.clear();
      transport[Symbol.dispose]();
    },
  };
}

function deleteOptions(uid: string | undefined, gracePeriodSeconds: number | undefined): object {
  return {
    ...(uid === undefined ? {} : { preconditions: { uid } }),
    ...(gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds }),
  };
}

/** Returns `otherwise` if the object is gone (404) or was replaced (409 on a uid precondition). */
async function orWhenGone<T>(otherwise: T, answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    const status = kubeErrorStatus(error);
    // A 404 without a reason means that the path is not served, not that the object is missing.
    if (status?.code === 404 && status.reason === "NotFound") return otherwise;
    if (status?.code === 409 && /UID in (the )?precondition/.test(status.message)) return otherwise;
    throw error;
  }
}
