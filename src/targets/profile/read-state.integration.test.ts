import { beforeEach, expect, test, vi } from "vitest";
import { type Clock, machineClock, withClock } from "../../util/clock.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";
import { type ApiState, readApiState } from "./api.ts";
import type { ChosenProfile } from "./choose.ts";
import { type CheckedMachine, checkMachines } from "./machines.ts";
import { readStateHurriedly } from "./read-state.ts";

vi.mock("./api.ts", () => ({ readFrontUrl: async () => "https://front", readApiState: vi.fn() }));
vi.mock("./machines.ts", async (original) => ({ ...(await original()), checkMachines: vi.fn() }));

const chosen = {
  name: "shop",
  profile: { kube: {}, ssh: {}, etcdHosts: {}, cluster: null },
  memory: { front: "https://front", nodes: [{ name: "old", isNode: true }] },
} as unknown as ChosenProfile;
const STATE = { uid: null, nodes: [{ name: "new" }] } as unknown as ApiState;
let api = Promise.withResolvers<ApiState>();
let calls: string[] = [];

beforeEach(() => {
  [api, calls] = [Promise.withResolvers<ApiState>(), []];
  vi.mocked(readApiState).mockImplementation((_kube, _front, _nodes, signal) =>
    unlessAborted(api.promise, signal),
  );
});

const impatientClock: Clock = { ...machineClock, after: (_ms, due) => machineClock.after(0, due) };

async function read(wasSilent: boolean) {
  vi.mocked(checkMachines).mockImplementation(async (_profile, expected) =>
    expected.map(({ name }) => {
      calls.push(`open ${name}`);
      const access = { [Symbol.asyncDispose]: async () => void calls.push(`close ${name}`) };
      return { machine: { name, wasSilent, access } } as unknown as CheckedMachine;
    }),
  );
  const { apiProblem, machines } = await withClock(impatientClock, () =>
    readStateHurriedly(chosen, new AbortController().signal),
  );
  return [apiProblem?.code, ...machines.map(({ machine }) => machine.name)];
}

test("a prompt API names the machines, and remembered ones are not contacted", async () => {
  api.resolve(STATE);
  expect(await read(false)).toEqual([undefined, "new"]);
  expect(calls).toEqual(["open new"]);
});

test("a slow API is awaited while a machine answers, and its nodes replace the remembered ones", async () => {
  const reading = read(false);
  await vi.waitUntil(() => calls.length > 0, 60_000);
  api.resolve(STATE);
  expect(await reading).toEqual([undefined, "new"]);
  expect(calls).toEqual(["open old", "close old", "open new"]);
});

test("a silent API is given up once all machines are silent too", async () => {
  expect(await read(true)).toEqual(["KUBE_UNREACHABLE", "old"]);
});

test("a failed API leaves the remembered machines open", async () => {
  const reading = read(false);
  await vi.waitUntil(() => calls.length > 0, 60_000);
  api.reject(new Error("refused"));
  expect(await reading).toEqual(["KUBE_UNREACHABLE", "old"]);
  expect(calls).toEqual(["open old"]);
});
