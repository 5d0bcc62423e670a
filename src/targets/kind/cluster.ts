// What docker knows of kind clusters: their containers, by the labels that kind puts on them.
import { z } from "zod";
import { errorOf, FiredrillError } from "../../core/errors.ts";
import { dockerDone } from "../../nodes/access/docker/command.ts";
import { type Message, say } from "../../text/say.ts";
import { didYouMean } from "../../util/did-you-mean.ts";
import { parseJson } from "../../util/json.ts";

const CLUSTER_LABEL = "io.x-k8s.kind.cluster";
const ROLE_LABEL = "io.x-k8s.kind.role";
/** Labels by which other tools mark the containers of their clusters, all of which run in docker. */
const OTHERS = [
  { tool: "k3d", label: "k3d.cluster" },
  { tool: "minikube", label: "name.minikube.sigs.k8s.io" },
] as const;

/** A container of a kind cluster. */
export interface KindContainer {
  readonly name: string;
  readonly id: string;
  readonly role: "control-plane" | "worker" | "load-balancer";
  /** As docker says: running, paused, exited … */
  readonly state: string;
  readonly image: string;
  /** Empty while it is stopped. */
  readonly address: string;
  /** Where its API server or load balancer is published on this machine: "127.0.0.1:41533"; null when it is not. */
  readonly published: string | null;
}

const inspectSchema = z.array(
  z.object({
    Id: z.string(),
    Name: z.string(),
    State: z.object({ Status: z.string() }),
    Config: z.object({ Image: z.string(), Labels: z.record(z.string(), z.string()) }),
    HostConfig: z.object({
      PortBindings: z.record(z.string(), z.array(z.object({ HostIp: z.string(), HostPort: z.string() })).nullable()).nullish(),
    }),
    NetworkSettings: z.object({ Networks: z.record(z.string(), z.object({ IPAddress: z.string() })) }),
  }),
);

/** Names of all kind clusters that docker knows, sorted. */
export async function kindClusters(signal: AbortSignal): Promise<readonly string[]> {
  const format = `{{.Label "${CLUSTER_LABEL}"}}`;
  const { stdout } = await dockerDone(["ps", "--all", "--filter", `label=${CLUSTER_LABEL}`, "--format", format], {}, signal);
  return [...new Set(stdout.split("\n").filter((line) => line !== ""))].toSorted();
}

/** The containers of a cluster, control planes first, each group by name; empty when there is none of that name. */
export async function kindContainers(name: string, signal: AbortSignal): Promise<readonly KindContainer[]> {
  const { stdout } = await dockerDone(["ps", "--all", "--quiet", "--filter", `label=${CLUSTER_LABEL}=${name}`], {}, signal);
  const ids = stdout.split("\n").filter((line) => line !== "");
  if (ids.length === 0) return [];
  const inspected = await dockerDone(["container", "inspect", ...ids], {}, signal);
  return parseContainers(inspected.stdout);
}

const ORDER = ["control-plane", "worker", "load-balancer"] as const;

/** Reads `docker container inspect` of a kind cluster's containers. */
export function parseContainers(stdout: string): readonly KindContainer[] {
  const containers = inspectSchema.parse(parseJson(stdout)).map((found): KindContainer => {
    const label = found.Config.Labels[ROLE_LABEL] ?? "";
    const binding = found.HostConfig.PortBindings?.["6443/tcp"]?.[0];
    return {
      name: found.Name.replace(/^\//, ""),
      id: found.Id,
      role: label === "control-plane" ? "control-plane" : label === "worker" ? "worker" : "load-balancer",
      state: found.State.Status,
      image: found.Config.Image,
      address: Object.values(found.NetworkSettings.Networks)[0]?.IPAddress ?? "",
      published: binding === undefined || binding.HostPort === "" ? null : `${hostOf(binding.HostIp)}:${binding.HostPort}`,
    };
  });
  return containers.toSorted((a, b) => ORDER.indexOf(a.role) - ORDER.indexOf(b.role) || (a.name < b.name ? -1 : 1));
}

function hostOf(address: string): string {
  if (address === "" || address === "0.0.0.0") return "127.0.0.1";
  return address.includes(":") ? `[${address}]` : address;
}

/** Where clients reach the API of a cluster: kind's load balancer, or its only control plane, as published on this machine. */
export function frontOf(containers: readonly KindContainer[]): string {
  const balancer = containers.find(({ role }) => role === "load-balancer");
  const only = containers.find(({ role }) => role === "control-plane");
  const place = balancer?.published ?? only?.published ?? `${only?.address ?? "127.0.0.1"}:6443`;
  return `https://${place}`;
}

/** The error for a name that no kind cluster has; says so when it is another tool's. */
export async function unknownCluster(name: string, signal: AbortSignal): Promise<FiredrillError> {
  for (const { tool, label } of OTHERS) {
    const { stdout } = await dockerDone(["ps", "--all", "--quiet", "--filter", `label=${label}=${name}`], {}, signal);
    if (stdout.trim() === "") continue;
    return errorOf(
      "TARGET_UNKNOWN",
      say`"${name}" is a cluster of ${tool}, and this target is for kind clusters`,
      say`make a kind cluster: firedrill up --target kind:${"NAME"}`,
    );
  }
  const clusters = await kindClusters(signal);
  const meant = didYouMean(name, clusters);
  const names = clusters.join(", ");
  const others: Message =
    meant === undefined ? say`clusters that exist: ${names}` : say`did you mean "${meant}"? clusters that exist: ${names}`;
  return errorOf(
    "TARGET_UNKNOWN",
    say`there is no kind cluster "${name}"`,
    clusters.length === 0 ? say`there are none; make it with: firedrill up --target kind:${name}` : others,
  );
}
