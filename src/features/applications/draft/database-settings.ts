// Recognizes the variables with which an application finds PostgreSQL, MySQL or Redis.

import type { Repository } from "./repository.ts";
import { normalizeName } from "./test-values.ts";
import { listHints, type Variable } from "./variables.ts";

export type Engine = "postgres" | "mysql" | "redis";
export type SettingPart = "url" | "host" | "port" | "user" | "password" | "database";

export interface DatabaseSetting extends Variable {
  readonly engine: Engine;
  readonly part: SettingPart;
}

const ENGINE_NAMES: readonly (readonly [Engine, RegExp])[] = [
  ["redis", /REDIS|VALKEY/],
  [
    "postgres",
    /POSTGRES|POSTGIS|PGVECTOR|TIMESCALE|PSQL|PSYCOPG|(?:^|_)PG(?:$|_|X_|HOST|PORT|USER|PASS|DATABASE)/,
  ],
  ["mysql", /MYSQL|MARIADB/],
];
const OTHER_ENGINES =
  /MONGO|ORACLE|MSSQL|SQLSERVER|SQLITE|DYNAMO|COSMOS|NEO4J|INFLUX|CLICKHOUSE|CASSANDRA|COUCH/;
const ANY_SQL = /(?:^|_)(?:DB|DATABASE|DATASOURCE|RDS|SQL|JDBC)(?:_|HOST|PORT|USER|PASS|NAME|$)/;
const PARTS: readonly (readonly [SettingPart, RegExp])[] = [
  ["url", /(?:URL|URI|DSN|CONNECTION_?STRING)$/],
  ["host", /(?:HOST|HOSTNAME|HOST_NAME|SERVER|ADDR|ADDRESS|ENDPOINT)$/],
  ["port", /PORT$/],
  ["user", /(?:USER|USERNAME|USER_NAME)$/],
  ["password", /(?:PASS|PASSWORD|PASSWD|PWD|AUTH|AUTH_TOKEN)$/],
  ["database", /(?:NAME|DATABASE|_DB)$/],
];

export function findEngine(text: string): Engine | undefined {
  const name = normalizeName(text);
  return ENGINE_NAMES.find(([, pattern]) => pattern.test(name))?.[0];
}

export function listDatabaseSettings(
  variables: readonly Variable[],
  repository: Repository,
): readonly DatabaseSetting[] {
  const sql = guessSqlEngine(variables, repository);
  const hints = listHints(repository);
  return variables.flatMap((variable) => {
    const scheme = readScheme(variable.value ?? hints.get(variable.name) ?? "");
    if (scheme !== undefined) {
      const engine = findEngine(scheme);
      return engine === undefined ? [] : { ...variable, engine, part: "url" as const };
    }
    const name = normalizeName(variable.name);
    const [part] = PARTS.find(([, pattern]) => pattern.test(name)) ?? [];
    // In a Compose file, CACHE_HOST may name the service that runs Redis.
    const service = repository.compose.find((each) => each.name === hints.get(variable.name));
    const engine =
      findEngine(name) ??
      (part === "host" ? findEngine(service?.image ?? "") : undefined) ??
      (ANY_SQL.test(name) && !OTHER_ENGINES.test(name) ? sql : undefined);
    return engine === undefined || part === undefined ? [] : { ...variable, engine, part };
  });
}

export function readScheme(value: string): string | undefined {
  return /^([a-z][\w+:]*):\/\//.exec(value)?.[1];
}

/** Finds the engine behind names such as DATABASE_URL, in the surest sign first. */
function guessSqlEngine(
  variables: readonly Variable[],
  repository: Repository,
): Engine | undefined {
  const ports: Readonly<Record<string, string>> = { "5432": "postgres", "3306": "mysql" };
  const signs = [
    variables
      .map(({ name, value = "" }) => `${name} ${readScheme(value) ?? ports[value] ?? ""}`)
      .join(" "),
    repository.compose.map(({ image }) => image).join(" "),
    repository.dependencies,
  ];
  for (const sign of signs.map(normalizeName)) {
    const [engine] =
      ENGINE_NAMES.find(([each, pattern]) => each !== "redis" && pattern.test(sign)) ?? [];
    if (engine !== undefined) return engine;
    if (sign.includes("MONGO")) return undefined;
  }
  return "postgres";
}
