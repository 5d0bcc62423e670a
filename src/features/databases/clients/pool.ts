// Connection pool for a database's client endpoint. Nothing is retried, and a failed connection is
// closed, since the next one may reach another server.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { resolve } from "node:path";
import type { Duplex } from "node:stream";
import { openKube } from "../../../clients/kube/client.ts";
import { openForwarder } from "../../../clients/kube/port-forward.ts";
import { createError, errorText } from "../../../core/errors.ts";
import type { KubeClient, KubeConnection } from "../../../core/kube/client.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { say } from "../../../text/say.ts";
import { pastedValue, savedText } from "../../../util/files/decode-text.ts";
import { resourceStack } from "../../../util/resource-stack.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import type { Database, Engine } from "../core/database.ts";
import type { Driver, Login, Query } from "./session.ts";

/** We must not exhaust the connections of a database that hangs. */
const MAX_CONNECTIONS = 8;

export interface PoolContext {
  readonly kube: KubeConnection | null;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly folder: string;
}

/** The statement certainly had no effect. */
export class NotExecuted extends Error {
  override readonly name = "NotExecuted";
}

export interface Pool extends AsyncDisposable {
  readonly query: (sql: string, signal: AbortSignal) => ReturnType<Query>;
  readonly meaning: Driver["meaning"];
}

export async function openPool(
  engine: Engine,
  database: Database,
  context: PoolContext,
  signal: AbortSignal,
): Promise<Pool> {
  const driver =
    engine === "postgres"
      ? (await import("./postgres.ts")).postgres
      : (await import("./mysql.ts")).mysql;
  await using opening = resourceStack();
  const { dial, login } = await resolveAccess(database, driver.port, context, opening, signal);
  const mayFallBack = tlsMode(database) === "prefer";
  let { tls } = login;
  const streams = new Set<Duplex>();
  const idle: { readonly stream: Duplex; readonly query: Query }[] = [];
  let busy = 0;
  const connection = async (signal: AbortSignal): Promise<(typeof idle)[number]> => {
    for (let known = idle.pop(); known !== undefined; known = idle.pop())
      if (known.stream.readable) return known;
    const stream = await dial(signal);
    streams.add(stream);
    stream.on("error", () => undefined).once("close", () => streams.delete(stream));
    const asked = tls;
    try {
      const { query } = await unlessAborted(driver.logIn(stream, { ...login, tls: asked }), signal);
      return { stream, query };
    } catch (error) {
      stream.destroy();
      if (!mayFallBack || asked === null || driver.meaning(error) !== "noTls") throw error;
      tls = null;
      return connection(signal);
    }
  };
  const close = opening.keep();
  return {
    meaning: driver.meaning,
    query: async (sql, signal) => {
      if (busy >= MAX_CONNECTIONS)
        throw new NotExecuted(`${MAX_CONNECTIONS} statements are still unanswered`);
      busy += 1;
      let used: (typeof idle)[number] | undefined;
      try {
        used = await connection(signal);
        const rows = await unlessAborted(used.query(sql), signal);
        idle.push(used);
        return rows;
      } catch (error) {
        used?.stream.destroy();
        throw used === undefined || driver.meaning(error) === "readOnly"
          ? new NotExecuted(errorReason(error), { cause: error })
          : error;
      } finally {
        busy -= 1;
      }
    },
    [Symbol.asyncDispose]: async () => {
      for (const stream of streams) stream.destroy();
      await close();
    },
  };
}

/** An AggregateError from trying several addresses has no message of its own. */
function errorReason(error: unknown): string {
  if (error instanceof AggregateError) return errorReason(error.errors[0]);
  return error instanceof Error ? error.message : String(error);
}

async function resolveAccess(
  database: Database,
  defaultPort: number,
  { kube: api, env, folder }: PoolContext,
  opening: ReturnType<typeof resourceStack>,
  signal: AbortSignal,
): Promise<{ readonly dial: (signal: AbortSignal) => Promise<Duplex>; readonly login: Login }> {
  const { host = "localhost", service, port = defaultPort, secret, caFile } = database;
  if (api === null && (service ?? secret) !== undefined)
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`the "service" and "secret" fields need a Kubernetes target`,
      say`use the "host" and "passwordVariable" fields instead`,
    );
  const kube = api === null ? null : opening.use(openKube(api));
  const { user, password } = await readCredentials(database, kube, env, signal);
  const mode = tlsMode(database);
  const tlsHostname =
    service === undefined ? host : `${service.split("/").toReversed().join(".")}.svc`;
  const tls = {
    rejectUnauthorized: mode === "verify-full",
    ...(caFile !== undefined && { ca: readCaFile(folder, caFile) }),
  };
  const login = {
    database: database.database,
    user,
    password: pastedValue(password),
    host: tlsHostname,
    tls: mode === "disable" ? null : tls,
  };
  if (service !== undefined && api !== null && kube !== null) {
    const forwarder = opening.use(openForwarder(api, kube));
    return { login, dial: (signal) => forwarder.dial(service, port, signal) };
  }
  return {
    login,
    dial: async (signal) => {
      const socket = connect({ host, port, noDelay: true });
      await once(socket, "connect", { signal }).catch((error: unknown) => {
        socket.destroy();
        throw error;
      });
      return socket;
    },
  };
}

function readCaFile(folder: string, file: string): string {
  try {
    return savedText(readFileSync(resolve(folder, file)));
  } catch (error) {
    throw createError(
      "USAGE",
      say`"${file}" cannot be read: ${errorText(error)}`,
      say`correct the "caFile" field`,
    );
  }
}

function tlsMode({ tls, caFile }: Database): NonNullable<Database["tls"]> {
  return tls ?? (caFile === undefined ? "prefer" : "verify-full");
}

async function readCredentials(
  database: Database,
  kube: KubeClient | null,
  env: PoolContext["env"],
  signal: AbortSignal,
): Promise<{ readonly user: string; readonly password: string }> {
  const { secret, passwordVariable, passwordKey } = database;
  const [namespace = "", name = ""] = secret?.split("/") ?? [];
  const found =
    secret === undefined
      ? null
      : await kube?.get<KubeObject & { data?: Record<string, string> }>(
          "secrets",
          name,
          { namespace },
          signal,
        );
  const readValue = (key: string): string | undefined =>
    found?.data?.[key] && pastedValue(savedText(Buffer.from(found.data[key], "base64")));
  const readStored = (): string | undefined => (secret === undefined ? "" : readValue(passwordKey));
  const password = passwordVariable === undefined ? readStored() : env[passwordVariable];
  if (password === undefined) {
    throw passwordVariable === undefined
      ? createError(
          "USAGE",
          say`the Secret "${secret ?? ""}" is missing, or lacks the key "${passwordKey}"`,
          say`correct the "secret" or "passwordKey" field`,
        )
      : createError(
          "USAGE",
          say`the variable ${passwordVariable} is not set`,
          say`set the variable to the database password`,
        );
  }
  const user = database.user ?? readValue("username") ?? readValue("user");
  if (user === undefined)
    throw createError("USAGE", say`no database user is set`, say`set the "user" field`);
  return { user, password };
}
