// Readings of a store's tables, written briefly.
import type {
  StoreDatabase,
  StoreTable,
  StoreTables,
} from "../../src/features/databases/core/store-tables.ts";

/** By name. A number stands for a table with that many rows. */
export type Tables = Readonly<Record<string, number | Partial<StoreTable>>>;

/** A PostgreSQL database. A table's id is its name, unless it is given. */
export function postgresDatabase(tables: Tables, name = "shop"): StoreDatabase {
  return {
    name,
    instance: name,
    tables: Object.entries(tables).map(([table, fields]) => ({
      schema: "public",
      name: table,
      columns: ["id", "email"],
      columnIds: [1, 2],
      id: `${name}/${table}`,
      file: `${name}/${table}`,
      isView: false,
      ...(typeof fields === "number" ? { rows: fields } : fields),
    })),
  };
}

export function inPostgres(tables: Tables, ...others: readonly StoreDatabase[]): StoreTables {
  return { databases: [postgresDatabase(tables), ...others] };
}

/** A MySQL whose login can't read InnoDB's ids. */
export function inMysql(tables: Tables, grants?: readonly string[]): StoreTables {
  const list = Object.entries(tables).map(([name, fields]) => ({
    schema: "",
    name,
    columns: ["id", "email"],
    isView: false,
    ...(typeof fields === "number" ? { rows: fields } : fields),
  }));
  return { databases: [{ name: "shop", tables: list }], ...(grants && { grants }) };
}
