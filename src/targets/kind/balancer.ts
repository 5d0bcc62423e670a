// Recognizes the load balancer of kind 0.32 after a restart, which empties its list of API servers.
// Source: kind's pkg/cluster/internal/loadbalancer/config.go.
import { createError } from "../../core/errors.ts";
import { KIND_VERSION } from "../../core/versions.ts";
import { docker } from "../../nodes/access/docker/command.ts";
import { say } from "../../text/say.ts";
import type { KindContainer } from "./cluster.ts";

export const FORGETFUL_KIND = "0.32";
const SERVERS_FILE = "/home/envoy/cds.yaml";

/** Throws TARGET_UNREACHABLE if the cluster's load balancer knows no API server. */
export async function requireBalancer(
  cluster: string,
  containers: readonly KindContainer[],
  signal: AbortSignal,
): Promise<void> {
  const balancer = containers.find(
    ({ role, image }) => role === "load-balancer" && image.includes("envoy"),
  );
  if (balancer === undefined) return;
  const { stdout } = await docker(["exec", balancer.name, "cat", SERVERS_FILE], {}, signal);
  if (stdout.trim() !== "resources: []") return;
  throw createError(
    "TARGET_UNREACHABLE",
    say`the load balancer of kind cluster "${cluster}" has lost its API servers, as it does at each restart with kind ${FORGETFUL_KIND}`,
    say`install kind ${KIND_VERSION} or newer, delete the cluster with "kind delete cluster --name ${cluster}", and create it again`,
  );
}
