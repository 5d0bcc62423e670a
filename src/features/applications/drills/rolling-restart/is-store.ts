import { clientPorts, maySpeakHttp } from "../../../../core/application/ports.ts";
import type { AppWorkload } from "../../../../core/application/workloads.ts";

/** Whether it looks like a database, cache or queue, to which others keep their connections. */
export function isStore({ controller, services, pods: [pod] }: AppWorkload): boolean {
  const ports = services.flatMap(clientPorts);
  const hasOwnProtocol = ports.some(
    (port) => !maySpeakHttp(port, pod) && !/grpc/.test(`${port.name} ${port.appProtocol}`),
  );
  const hasClaim = pod?.spec?.volumes?.some((each) => each.persistentVolumeClaim !== undefined);
  return (
    ports.length > 0 && (hasOwnProtocol || hasClaim === true || controller?.kind === "statefulsets")
  );
}
