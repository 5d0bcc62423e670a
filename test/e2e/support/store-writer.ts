// The writing pod's agent in this process, behind the runner's side of it.
import { hostname } from "node:os";
import { expect, onTestFinished, vi } from "vitest";
import type { TablesRequest } from "../../../src/features/databases/core/store-tables.ts";
import type {
  StoreAccess,
  StoreEngine,
  StoreLogin,
} from "../../../src/features/databases/core/store-writer.ts";
import { createWriterAgent } from "../../../src/features/databases/probes/writer/agent.ts";
import type { Question } from "../../../src/features/databases/probes/writer/protocol.ts";
import { remoteWriter } from "../../../src/features/databases/probes/writer/remote-writer.ts";

const { signal } = new AbortController();

export function eventually<T>(check: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(check, { timeout: 30_000, interval: 200 });
}

export function localAccess(
  engine: StoreEngine,
  port: number,
  login: Partial<StoreLogin>,
): StoreAccess {
  const logins = [{ user: null, password: null, database: null, ...login }];
  const pods = [{ name: hostname(), ip: "127.0.0.1" }];
  return { engine, clusterIp: "127.0.0.1", port, pods, logins, accept: [] };
}

export async function startWriter(access: StoreAccess) {
  const agent = createWriterAgent(60_000, 4000);
  const writer = remoteWriter((question) => agent(question as Question));
  const dispose = async () => await writer[Symbol.asyncDispose]();
  onTestFinished(dispose);
  await writer.start("db", access, signal);
  const check = () => writer.check("db", signal);
  return {
    agent,
    check,
    dispose,
    readTables: (request: TablesRequest = { countsRows: true }) =>
      writer.readTables("db", request, signal),
    update: (next: StoreAccess | null) => writer.update("db", next, signal),
    /** Waits for new rows, while no check may find a loss. */
    expectHealthy: async () => {
      const checks = [await check()];
      await eventually(async () => {
        checks.push(await check());
        expect(checks.at(-1)?.acked).toBeGreaterThan(checks[0]?.acked ?? 0);
      });
      for (const each of checks) expect(each).toMatchObject({ problem: null, lost: 0, doubled: 0 });
    },
  };
}
