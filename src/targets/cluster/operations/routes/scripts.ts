import { KEPT_ROUTES } from "../../../../nodes/layouts/own-paths.ts";
import { readScript } from "../../../../system/read-script.ts";

/** Services that look after a host's network, the likelier first where two of them run. */
const NETWORK_SERVICES = ["systemd-networkd", "NetworkManager", "wickedd", "networking"] as const;

/**
 * POSIX shell functions, to be put in front of a script; a node's own dead-man uses them too. Local routes are the kernel's, and come with addresses.
 * `keep_routes TAG SERVICE` writes down every route and routing rule, once. `bring_back_routes TAG` starts the service if it is down, adds those that are
 * missing, and forgets them; nothing when none were kept. What went with its device, and what somebody has replaced, stays as it is.
 * `drop_routes CLIENT…` deletes the routes through a gateway that no network service would know, and spares the way to these addresses.
 */
export const ROUTE_FUNCTIONS: string = readScript(import.meta.url, "route-functions.sh", { KEPT_ROUTES });

/** Prints the service that looks after the network and which start of it this is; nothing when none does. */
export const FIND_NETWORK_SERVICE: string = readScript(import.meta.url, "find-network-service.sh", {
  NETWORK_SERVICES: NETWORK_SERVICES.join(" "),
});
