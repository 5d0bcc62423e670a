// Writes numbered test rows to a deployed Redis or Valkey, to count lost writes. They go into one
// list, without an expiry.
import { connect } from "node:tls";
import { createError } from "../../../../core/errors.ts";
import { type Message, say } from "../../../../text/say.ts";
import { logInToRedis, openRedis, type RedisCommand, RedisRefusal } from "../../clients/redis.ts";
import { type Identity, UNVERIFIED_TLS, type WriterEngine } from "./engine.ts";

export function redisEngine(id: string): WriterEngine {
  const key = `firedrill:${id}:rows`;
  let home: string | null = null;
  return {
    mayNeedTls: (error) => !(error instanceof RedisRefusal),
    lacksTls: () => false,
    isRefusal: (error) => error instanceof RedisRefusal,
    logIn: async (dial, login, hasTls) => {
      const socket = await dial();
      const stream = hasTls ? connect({ socket, ...UNVERIFIED_TLS }) : socket;
      const sendRaw = openRedis(stream.on("error", () => undefined));
      if (login.password) await logInToRedis(sendRaw, login.user, login.password);
      const send = explainMissingCommands(sendRaw);
      const [info = ""] = await send("INFO");
      const read = (name: string): string => new RegExp(`^${name}:(.*)`, "m").exec(info)?.[1] ?? "";
      const database = home ?? login.database ?? "0";
      if (Number(database) > 0) await send("SELECT", database);
      return {
        identify: () => identify(send, read),
        replication: () => Promise.resolve("asynchronous"),
        prepare: async () => {
          // Nothing is written that can't be read back and removed.
          if (home === null) {
            await send("LRANGE", key, "0", "0");
            await send("DEL", key);
          }
          home = database;
          return (n) => send("RPUSH", key, String(n));
        },
        confirmEmptied: async () => (await send("LRANGE", key, "0", "0")).length === 0,
        list: async () => (await send("LRANGE", key, "0", "-1")).map(Number),
        clean: () => send("DEL", key),
        logOut: () => send("QUIT"),
      };
    },
  };
}

async function identify(send: RedisCommand, read: (name: string) => string): Promise<Identity> {
  const mode = read("(?:redis|server)_mode");
  if (mode === "cluster" || mode === "sentinel")
    refuse(say`Firedrill can't count writes in a Redis that runs in ${mode} mode`);
  const policy = read("maxmemory_policy");
  if (policy.startsWith("allkeys-") && read("maxmemory") !== "0")
    refuse(say`maxmemory-policy "${policy}" may evict any key, which would look like a lost write`);
  const [client = ""] = await send("CLIENT", "INFO");
  return {
    server: /\bladdr=\[?([^\s\]]+)\]?:\d+ /.exec(client)?.[1] ?? "",
    client: /\baddr=(\S+)/.exec(client)?.[1] ?? "",
    isPrimary: read("role") === "master" && read("loading") !== "1",
    group: null,
  };
}

function explainMissingCommands(send: RedisCommand): RedisCommand {
  return (...words) =>
    send(...words).catch((error: unknown) => {
      if (error instanceof RedisRefusal && /^ERR unknown (sub)?command/i.test(error.message))
        refuse(
          say`the command ${words[0] ?? ""} is renamed or disabled, or Redis is older than 6.2`,
        );
      throw error;
    });
}

function refuse(why: Message): never {
  throw createError(
    "TARGET_LACKS_CAPABILITY",
    why,
    say`if the store is a cache, add it to the "caches" parameter; otherwise count its writes with a command-ledger probe`,
  );
}
