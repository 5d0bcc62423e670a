import { createConnection } from "mysql2";
import { codeOf, type Driver } from "./session.ts";

const MEANINGS = new Map<unknown, ReturnType<Driver["meaning"]>>([
  ["HANDSHAKE_NO_SSL_SUPPORT", "noTls"],
  ["ER_OPTION_PREVENTS_STATEMENT", "readOnly"],
  ["ER_NO_SUCH_TABLE", "noTable"],
]);

/** The server's defaults and its init_connect may say otherwise. Proxies know these options, and keep them for each client. */
const OPTIONS = [
  // Without it an acknowledged row is never committed, and only its own connection sees it.
  "SET autocommit = 1",
  // READ COMMITTED can't write to a binary log of statements.
  "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ",
  "SET sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', sql_select_limit = 18446744073709551615, sql_big_selects = 1, sql_safe_updates = 0",
];

export const mysql: Driver = {
  port: 3306,
  logIn: async (stream, { database, user, password, host, tls }) => {
    const client = createConnection({
      // mysql2 gives Node no name for an address, and Node then checks the certificate against the socket's, or against "localhost".
      stream: Object.assign(stream, { _host: host }),
      host,
      database,
      user,
      password,
      ...(tls !== null && { ssl: { ...tls, verifyIdentity: tls.rejectUnauthorized } }),
      rowsAsArray: true,
      connectTimeout: 0,
      // A server may ask a client for any of its files.
      flags: ["-LOCAL_FILES"],
    });
    // Before the handshake, which reports a refused certificate twice.
    client.on("error", () => undefined);
    const connection = client.promise();
    await connection.connect();
    for (const sql of OPTIONS) await connection.query(sql);
    return async (sql) => {
      const [rows] = await connection.query(sql);
      return Array.isArray(rows) ? (rows as unknown as unknown[][]) : [];
    };
  },
  meaning: (error) => MEANINGS.get(codeOf(error)) ?? null,
};
