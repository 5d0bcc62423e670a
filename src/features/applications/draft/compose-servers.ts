// Drafts the services of the team's Compose file that the deployed application would miss.

import { say } from "../../../text/say.ts";
import { findEngine } from "./database-settings.ts";
import type { DraftedServers, Surroundings } from "./databases.ts";
import { draftServer, isElsewhere, readAddress } from "./server.ts";
import { listHints, type Variable } from "./variables.ts";

/**
 * A service is needed if a variable leads to it on a developer's machine, and the manifests lack
 * that variable or point it outside the release.
 */
export function draftComposeServers(
  variables: readonly Variable[],
  { entries, repository, namespace }: Surroundings,
): readonly DraftedServers[] {
  const hints = listHints(repository);
  return repository.compose.flatMap((service) => {
    const { name: host, file, image, environment } = service;
    if (image === undefined || findEngine(image) !== undefined || !isElsewhere(host, entries))
      return [];
    const users = variables.flatMap(({ name, value, slot }) => {
      const hint = hints.get(name) ?? "";
      const local = readAddress(hint);
      const isLocal =
        /^(?:localhost|127\.0\.0\.1)$/.test(local?.host ?? "") &&
        service.ports.includes(local?.port ?? 0);
      if (local === undefined || !(isLocal || local.host === host.toLowerCase())) return [];
      const real = readAddress(value ?? "")?.host ?? "";
      const isOutside = isElsewhere(real, entries);
      return slot === undefined && !isOutside
        ? []
        : { name, hint, local, hosts: isOutside ? [real] : [] };
    });
    if (users.length === 0) return [];
    const name = `stand-in-${host.toLowerCase().replaceAll(/[^a-z\d]+/g, "-")}`;
    const server = {
      name,
      namespace,
      image,
      command: service.entrypoint,
      args: service.command,
      environment: Object.fromEntries(environment),
      port: users.find(({ local }) => local.port)?.local.port ?? service.ports[0],
      hosts: [host.toLowerCase(), ...users.flatMap(({ hosts }) => hosts)],
    };
    const logins = new Set(environment.values());
    const names = [...new Set(users.map((each) => each.name))].join(", ");
    const comment = `The service "${host}" of ${file}, without its mounts and env files. Guessed from ${names}.`;
    return {
      objects: draftServer(server, comment),
      guesses: [say`the service "${host}" of ${file} (${image}) for ${names}`],
      hosts: server.hosts,
      values: new Map([
        ...[...hints].filter(([, value]) => logins.has(value)),
        ...users.map(
          ({ name: variable, hint }) =>
            [variable, hint.replace(/\b(?:localhost|127\.0\.0\.1)\b/, host)] as const,
        ),
      ]),
    };
  });
}
