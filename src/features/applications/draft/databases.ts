// Drafts an empty PostgreSQL, MySQL or Redis for each that the application needs and doesn't bring.

import { say } from "../../../text/say.ts";
import { repositoryName } from "../deploy/image-name.ts";
import { type Entry, listAt, textAt, valueAt } from "../deploy/missing/manifests.ts";
import { type DatabaseSetting, type Engine, findEngine, readScheme } from "./database-settings.ts";
import type { DraftPart } from "./part.ts";
import type { Repository } from "./repository.ts";
import { type Address, draftServer, isElsewhere, readAddress } from "./server.ts";
import { TEST_PASSWORD } from "./test-values.ts";
import { listHints } from "./variables.ts";

export interface DraftedServers extends DraftPart {
  /** The values that lead the application to these servers, by the variable's name. */
  readonly values: ReadonlyMap<string, string>;
  /** The outside names that lead to them. */
  readonly hosts?: readonly string[];
}

interface Login {
  readonly host: string;
  readonly port: string;
  readonly user: string;
  /** Empty for a Redis without one. */
  readonly password: string;
  readonly database: string;
}

export interface Surroundings {
  readonly entries: readonly Entry[];
  readonly repository: Repository;
  readonly namespace: string;
}

const ENGINES = {
  postgres: { title: "PostgreSQL", image: "postgres:17", port: 5432, scheme: "postgresql" },
  mysql: { title: "MySQL", image: "mysql:8.4", port: 3306, scheme: "mysql" },
  redis: { title: "Redis", image: "redis:7", port: 6379, scheme: "redis" },
} as const;
/** These images take the same variables as the official ones. */
const COMPATIBLE = /(?:^|\/)(?:postgres|postgis|pgvector|timescaledb|mysql|mariadb|redis|valkey)$/;

/** Kubernetes sets such a variable for each Service in the pod's namespace. */
const SERVICE_LINK = /\$\((\w+)_SERVICE_HOST\)/;
/** MySQL 5 reserves memory for each file that it may open, and kind sets no limit. */
const OLD_MYSQL_COMMAND = ["sh", "-c", "ulimit -n 65536; exec docker-entrypoint.sh mysqld"];

export function draftDatabases(
  settings: readonly DatabaseSetting[],
  around: Surroundings,
): readonly DraftedServers[] {
  return [...Map.groupBy(settings, ({ engine }) => engine)].map(([engine, own]) =>
    draftDatabase(engine, own, around),
  );
}

function draftDatabase(
  engine: Engine,
  settings: readonly DatabaseSetting[],
  around: Surroundings,
): DraftedServers {
  const { entries, repository, namespace } = around;
  const { title, image, port } = ENGINES[engine];
  const locating = settings.filter(({ part }) => part === "url" || part === "host");
  const addresses = locating.flatMap(({ value = "" }) => readAddress(value) ?? []);
  const outside = addresses.filter(({ host }) => isElsewhere(host, entries));
  const own = findOwnService(engine, entries);
  const linked = locating.flatMap((each) => {
    const service = SERVICE_LINK.exec(each.value ?? "")?.[1]
      ?.toLowerCase()
      .replaceAll("_", "-");
    return service !== undefined && isElsewhere(service, entries) ? { ...each, service } : [];
  });
  const name = linked[0]?.service ?? `stand-in-${engine}`;
  const address = own === undefined ? `${name}.${namespace}` : `${own.name}.${own.namespace}`;
  const login = chooseLogin(engine, address, settings, addresses);
  const values = new Map(
    settings.map(({ name: variable, part }) => [
      variable,
      part === "url" ? writeUrl(engine, login, variable, repository) : login[part],
    ]),
  );
  const isSet = locating.some(({ slot, value }) => slot !== undefined || value !== "");
  const blank = own === undefined && !isSet ? locating : [];
  const needing = [
    ...locating.filter(
      ({ slot, value = "" }) =>
        (slot && own === undefined) ||
        outside.some(({ host }) => host === readAddress(value)?.host),
    ),
    ...linked,
    ...blank,
  ];
  if (needing.length === 0) return { objects: [], guesses: [], values };
  const variables = [...new Set(needing.map((each) => each.name))].join(", ");
  const chosen = findComposeImage(engine, repository) ?? image;
  const server = {
    name,
    namespace,
    image: chosen,
    ...(/(?:^|\/)mysql:5/.test(chosen) && { command: OLD_MYSQL_COMMAND }),
    ...configure(engine, login),
    port,
    aliasPorts: [Number(login.port) || port, ...outside.flatMap((each) => each.port ?? [])],
    hosts: outside.map(({ host }) => host),
  };
  return {
    objects: draftServer(
      server,
      `An empty ${title}, guessed from ${variables}. Use the version that you run.`,
    ),
    guesses: [say`an empty ${title} (${server.image}) for ${variables}`],
    hosts: server.hosts,
    problems: [...new Set(blank.map((each) => each.name))].map((variable) => ({
      what: say`${variable} is empty in your manifests`,
      advice: say`if the application needs it, set it to ${values.get(variable) ?? ""}`,
    })),
    values,
  };
}

/** Takes the user, database and port from the manifests, where they fix them. */
function chooseLogin(
  engine: Engine,
  host: string,
  settings: readonly DatabaseSetting[],
  addresses: readonly Address[],
): Login {
  const readPlain = (part: DatabaseSetting["part"]): string | undefined =>
    settings.find((each) => each.part === part && /^[\w-]+$/.test(each.value ?? ""))?.value;
  const hasPassword =
    engine !== "redis" || settings.some(({ part, slot }) => part === "password" && slot);
  return {
    host,
    port: readPlain("port") ?? String(ENGINES[engine].port),
    user:
      readPlain("user") ??
      addresses.find(({ user }) => user)?.user ??
      (engine === "redis" ? "default" : "app"),
    password: hasPassword ? TEST_PASSWORD : "",
    database:
      readPlain("database") ??
      addresses.find(({ database }) => database)?.database ??
      (engine === "redis" ? "0" : "app"),
  };
}

function configure(engine: Engine, { user, password, database }: Login) {
  switch (engine) {
    case "postgres": {
      // A password from the chart's own Secret is never read, so the server takes any.
      const trust = { POSTGRES_HOST_AUTH_METHOD: "trust" };
      return {
        environment: {
          POSTGRES_USER: user,
          POSTGRES_PASSWORD: password,
          POSTGRES_DB: database,
          ...trust,
        },
      };
    }
    case "mysql": {
      const account = user !== "root" && { MYSQL_USER: user, MYSQL_PASSWORD: password };
      return {
        environment: { MYSQL_ROOT_PASSWORD: password, MYSQL_DATABASE: database, ...account },
      };
    }
    case "redis":
      return { environment: {}, args: password === "" ? [] : ["--requirepass", password] };
  }
}

/** Follows the variable's value on a developer's machine, whose scheme may name a driver. */
function writeUrl(
  engine: Engine,
  { host, port, user, password, database }: Login,
  variable: string,
  repository: Repository,
): string {
  const hint = listHints(repository).get(variable) ?? "";
  const isJdbc = /JDBC|DATASOURCE/i.test(variable) && engine !== "redis";
  const scheme =
    readScheme(hint)?.replace("rediss", "redis") ??
    `${isJdbc ? "jdbc:" : ""}${ENGINES[engine].scheme}`;
  const place = `${host}:${port}/${database}`;
  if (scheme.startsWith("jdbc:")) return `${scheme}://${place}?user=${user}&password=${password}`;
  if (password === "") return `${scheme}://${place}`;
  // Go's lib/pq demands TLS by default, but other drivers reject this parameter.
  const needsPlainText =
    engine === "postgres" &&
    (hint.includes("sslmode=") || repository.dependencies.includes("/lib/pq"));
  return `${scheme}://${user}:${password}@${place}${needsPlainText ? "?sslmode=disable" : ""}`;
}

function findComposeImage(engine: Engine, { compose }: Repository): string | undefined {
  return compose
    .flatMap(({ image }) => image ?? [])
    .find(
      (image) =>
        findEngine(image) === engine &&
        COMPATIBLE.test(repositoryName(image)) &&
        !image.includes("bitnami"),
    );
}

function findOwnService(engine: Engine, entries: readonly Entry[]): Entry | undefined {
  const services = entries.filter(
    ({ kind, object }) =>
      kind === "Service" &&
      textAt(object, "spec", "externalName") === undefined &&
      listAt(object, "spec", "ports").some(
        (each) => valueAt(each, "port") === ENGINES[engine].port,
      ),
  );
  return services.find(({ name }) => !/headless|-hl$|replica|read/.test(name)) ?? services[0];
}
