// Finds the containers of kind clusters in docker by kind's labels.
import { z } from "zod";
import { createError, FiredrillError } from "../../core/errors.ts";
import { dockerOrThrow } from "../../nodes/access/docker/command.ts";
import { type Message, say } from "../../text/say.ts";
import { didYouMean } from "../../util/did-you-mean.ts";
import { parseJson } from "../../util/json.ts";

const CLUSTER_LABEL = "io.x-k8s.kind.cluster";
const ROLE_LABEL = "io.x-k8s.kind.role";
/** Labels that other tools put on their clusters' docker containers. */
const OTHER_TOOLS = [
  { tool: "k3d", label: "k3d.cluster" },
  { tool: "minikube", label: "name.minikube.sigs.k8s.io" },
] as const;

export interface KindContainer {
  readonly name: string;
  readonly id: string;
  readonly role: "control-plane" | "worker" | "load-balancer";
  /** Docker's state: running, paused, exited … */
  readonly state: string;
  readonly image: string;
  readonly imageId?: string;
  readonly network?: { readonly name: string; readonly id: string };
  /** Empty while it is stopped. */
  readonly address: string;
  /**
   * Published address of its API server or load balancer on this machine, such as
   * "127.0.0.1:41533"; null if unpublished.
   */
  readonly published: string | null;
}

const inspectSchema = z.array(
  z.object({
    Id: z.string(),
    Name: z.string(),
    Image: z.string().optional(),
    State: z.object({ Status: z.string() }),
    Config: z.object({ Image: z.string(), Labels: z.record(z.string(), z.string()) }),
    HostConfig: z.object({
      PortBindings: z
        .record(
          z.string(),
          z.array(z.object({ HostIp: z.string(), HostPort: z.string() })).nullable(),
        )
        .nullish(),
    }),
    NetworkSettings: z.object({
      Networks: z.record(
        z.string(),
        z.object({ IPAddress: z.string(), NetworkID: z.string().optional() }),
      ),
    }),
  }),
);

/** Names of all kind clusters that docker knows, sorted. */
export async function kindClusters(signal: AbortSignal): Promise<readonly string[]> {
  const format = `{{.Label "${CLUSTER_LABEL}"}}`;
  const { stdout } = await dockerOrThrow(
    ["ps", "--all", "--filter", `label=${CLUSTER_LABEL}`, "--format", format],
    {},
    signal,
  );
  return [...new Set(stdout.split("\n").filter((line) => line !== ""))].toSorted();
}

/**
 * A cluster's containers, control planes first and then by name; empty if there is no such cluster.
 */
export async function kindContainers(
  name: string,
  signal: AbortSignal,
): Promise<readonly KindContainer[]> {
  const { stdout } = await dockerOrThrow(
    ["ps", "--all", "--quiet", "--filter", `label=${CLUSTER_LABEL}=${name}`],
    {},
    signal,
  );
  const ids = stdout.split("\n").filter((line) => line !== "");
  if (ids.length === 0) return [];
  const inspected = await dockerOrThrow(["container", "inspect", ...ids], {}, signal);
  return parseContainers(inspected.stdout);
}

const ORDER = ["control-plane", "worker", "load-balancer"] as const;

/** Parses `docker container inspect` output for a kind cluster. */
export function parseContainers(stdout: string): readonly KindContainer[] {
  const containers = inspectSchema.parse(parseJson(stdout)).map((found): KindContainer => {
    const label = found.Config.Labels[ROLE_LABEL] ?? "";
    const binding = found.HostConfig.PortBindings?.["6443/tcp"]?.[0];
    const [network, attached] = Object.entries(found.NetworkSettings.Networks)[0] ?? [""];
    return {
      name: found.Name.replace(/^\//, ""),
      id: found.Id,
      role: label === "control-plane" || label === "worker" ? label : "load-balancer",
      state: found.State.Status,
      image: found.Config.Image,
      ...(found.Image !== undefined && { imageId: found.Image }),
      ...(attached?.NetworkID !== undefined && {
        network: { name: network, id: attached.NetworkID },
      }),
      address: attached?.IPAddress ?? "",
      published:
        binding === undefined || binding.HostPort === ""
          ? null
          : `${publishedHost(binding.HostIp)}:${binding.HostPort}`,
    };
  });
  return containers.toSorted(
    (a, b) => ORDER.indexOf(a.role) - ORDER.indexOf(b.role) || (a.name < b.name ? -1 : 1),
  );
}

function publishedHost(address: string): string {
  if (address === "" || address === "0.0.0.0") return "127.0.0.1";
  return address.includes(":") ? `[${address}]` : address;
}

/** A cluster's API URL on this machine: kind's load balancer, or its only control plane. */
export function kindFrontUrl(containers: readonly KindContainer[]): string {
  const balancer = containers.find(({ role }) => role === "load-balancer");
  const only = containers.find(({ role }) => role === "control-plane");
  const place = balancer?.published ?? only?.published ?? `${only?.address ?? "127.0.0.1"}:6443`;
  return `https://${place}`;
}

/** The error for an unknown cluster name, which mentions if it belongs to another tool. */
export async function unknownCluster(name: string, signal: AbortSignal): Promise<FiredrillError> {
  for (const { tool, label } of OTHER_TOOLS) {
    const { stdout } = await dockerOrThrow(
      ["ps", "--all", "--quiet", "--filter", `label=${label}=${name}`],
      {},
      signal,
    );
    if (stdout.trim() === "") continue;
    return createError(
      "TARGET_UNKNOWN",
      say`"${name}" is a ${tool} cluster, not a kind cluster`,
      say`create a kind cluster: firedrill up --target kind:${"NAME"}`,
    );
  }
  const clusters = await kindClusters(signal);
  const meant = didYouMean(name, clusters);
  const names = clusters.join(", ");
  const others: Message =
    meant === undefined
      ? say`clusters that exist: ${names}`
      : say`did you mean "${meant}"? clusters that exist: ${names}`;
  return createError(
    "TARGET_UNKNOWN",
    say`there is no kind cluster "${name}"`,
    clusters.length === 0
      ? say`no kind clusters exist; create one with: firedrill up --target kind:${name}`
      : others,
  );
}
