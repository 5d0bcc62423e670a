// Finds the Service, port and logins with which Firedrill writes test rows to one store, such as a
// database, or the reason not to write to it.

import { targetNumber } from "../../../../core/application/ports.ts";
import { runsRelay } from "../../../../core/application/store-server.ts";
import { isHeadless } from "../../../../core/application/workloads.ts";
import { objectName, type Service } from "../../../../core/kube/objects.ts";
import { example, say, type Text } from "../../../../text/say.ts";
import type { StoreEngine, StoreLogin } from "../../../databases/core/store-writer.ts";
import type { StoreRoute } from "../../core/found-store.ts";
import { listClientLogins } from "./client-logins.ts";
import { type ContainerConfig, findData, resolveConfig } from "./container-config.ts";
import type { Member, Store } from "./group-members.ts";
import { orderLogins } from "./order-logins.ts";
import type { Deployed, Details } from "./read-deployed.ts";
import { listOperatorLogins, SERVER_LOGINS } from "./server-logins.ts";
import {
  chooseService,
  findServerPort,
  leadsOnlyToStore,
  listStoreServices,
  usesService,
} from "./store-services.ts";
import type { StoreSettings } from "./store-settings.ts";

interface Unchecked {
  readonly unchecked: Text;
  readonly advice: Text;
  readonly isExempt?: true;
}

type Cluster = Deployed & Details;

export function findAccess(
  store: Store,
  settings: Partial<StoreSettings>,
  cluster: Cluster,
): StoreRoute | Unchecked {
  const { members } = store;
  const [{ name, engine, isGuess }] = members;
  if (engine === "other" && isGuess)
    return {
      unchecked: say`Firedrill does not recognize its server`,
      advice: say`add engine=postgres, engine=mysql or engine=redis to its entry in "stores"`,
    };
  if (engine === "other")
    return {
      unchecked: say`Firedrill writes only to PostgreSQL, MySQL and Redis by itself`,
      advice: say`count its writes with a command-ledger probe, or add ${`--set caches=${name}`} if it may lose data`,
      isExempt: true,
    };
  const doubt = findDoubt(store);
  if (doubt !== null) return { ...doubt, isExempt: true };

  const services = listStoreServices(store, cluster.services, cluster.slices);
  const others = listClients(store, cluster);
  const clients = others.flatMap(({ configs }) => configs);
  const service =
    settings.service === undefined
      ? chooseService(store, services, clients)
      : services.find(({ metadata }) => metadata.name === settings.service);
  const advice = say`name a Service that leads only to its server with ${`--set stores=${name}:service=NAME`}`;
  if (service === undefined && settings.service !== undefined)
    return { unchecked: say`no Service "${settings.service}" leads to it`, advice };
  if (service === undefined)
    return {
      unchecked: say`it has no Service for writes`,
      advice,
      // Without any Service, such as in a sidecar, it takes no requests from other pods.
      ...(services.length === 0 && { isExempt: true }),
    };
  const via = objectName(service);
  const port = findServerPort(store, service);
  if (port === undefined)
    return {
      unchecked: say`no port of Service "${via}" clearly leads to the server itself`,
      advice,
    };
  if (!leadsOnlyToStore(store, { service, port }, cluster))
    return { unchecked: say`Service "${via}" may lead to something other than its pods`, advice };

  const logins = findLogins({ ...members[0], engine }, settings, { services, clients }, cluster);
  if (logins === null)
    return {
      unchecked: say`its namespace has no Secret with the name and key that "stores" gives`,
      advice: say`name the password's Secret with ${example(`--set stores=${name}:secret=NAME/KEY`)}`,
    };
  const pods = members.flatMap((member) => member.pods);
  const access = {
    engine,
    clusterIp: isHeadless(service) ? null : (service.spec?.clusterIP ?? null),
    // Nothing translates the port of a headless Service.
    port: isHeadless(service) ? targetNumber(port, pods[0]) : port.port,
    pods: pods.flatMap(({ metadata, status }) =>
      status?.podIP ? { name: metadata.name, ip: status.podIP } : [],
    ),
    logins,
    accept: settings.accept ?? [],
  };
  const uses = new Map(others.map((each) => [each.name, listUses(each.configs, services)]));
  return { service: via, access, uses };
}

/**
 * Finds a reason to doubt that the store is a server of its own, rather than a proxy or a replica.
 */
function findDoubt({ members, followsOutsider }: Store): Unchecked | null {
  const advice = say`deploy the primary server with the application, or skip this one with ${`--set caches=${members[0].name}`}`;
  if (members.some(isRelay)) return { unchecked: say`it runs a proxy`, advice };
  if (followsOutsider)
    return { unchecked: say`it replicates a server that was not found in the cluster`, advice };
  const guess = members.find(({ isGuess }) => isGuess);
  if (guess === undefined) return null;
  return {
    unchecked: say`only its port suggests a store, so it may be a proxy`,
    advice: say`if it is the server itself, add ${`--set stores=${guess.name}:engine=${guess.engine}`}`,
  };
}

function isRelay({ container, config: { files, argv } }: Member): boolean {
  const scripts = [...files]
    .filter(([path]) => !/\.co?nf$/.test(path) && argv.some((word) => word.includes(path)))
    .map(([, text]) => text);
  return runsRelay(container, scripts);
}

/**
 * Lists the other workloads with their settings, but without exporters. An exporter has a login
 * too, but it is not the application's.
 */
function listClients({ members }: Store, cluster: Cluster) {
  return cluster.workloads
    .filter(({ name }) => !members.some((member) => member.name === name))
    .flatMap(({ name, pods }) =>
      pods.slice(0, 1).map((pod) => ({
        name,
        configs: (pod.spec?.containers ?? [])
          .filter(({ image = "" }) => !image.includes("exporter"))
          .map((container) => resolveConfig(pod, container, cluster)),
      })),
    );
}

function listUses(configs: readonly ContainerConfig[], services: readonly Service[]): string[] {
  return configs.flatMap((config) => [
    ...(services.some((service) => usesService(config, service)) ? ["host"] : []),
    // In Redis, no database means database 0.
    ...listClientLogins(config, services).map(({ database }) => `/${database ?? "0"}`),
  ]);
}

/** Lists the logins to try, in order. Null if the Secret that the team named is missing. */
function findLogins(
  primary: Member & { readonly engine: StoreEngine },
  { user, database, secret }: Partial<StoreSettings>,
  use: { readonly services: readonly Service[]; readonly clients: readonly ContainerConfig[] },
  details: Details,
): readonly StoreLogin[] | null {
  const { engine, config, pods } = primary;
  const [name, key = ""] = secret?.split("/") ?? [];
  const password =
    secret === undefined ? null : findData(details.secrets, config.namespace, name)[key];
  if (password === undefined) return null;
  // An init container may write the server's configuration.
  const initial = pods
    .slice(0, 1)
    .flatMap((pod) =>
      (pod.spec?.initContainers ?? []).map((each) => resolveConfig(pod, each, details)),
    )
    .flatMap(SERVER_LOGINS[engine]);
  const found = [
    ...use.clients.flatMap((client) => listClientLogins(client, use.services)),
    ...(engine === "postgres" ? listOperatorLogins(primary, details.secrets) : []),
    ...SERVER_LOGINS[engine](config),
    ...initial.filter((login) => login.password !== null),
  ];
  return orderLogins(engine, found, { user: user ?? null, database: database ?? null, password });
}
