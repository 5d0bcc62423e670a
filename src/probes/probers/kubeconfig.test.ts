import { afterAll, beforeAll, expect, test } from "vitest";
import { type FakeApiServer, fakeApiServer, type TestPki, testPki } from "../../../test/support/fake-apiserver.ts";
import { SHOT } from "../../core/probe.ts";
import { kubeconfigShots } from "./kubeconfig.ts";
import type { ShotContext } from "./prober.ts";

let pki: TestPki;
let server: FakeApiServer;
beforeAll(async () => {
  pki = await testPki();
  server = await fakeApiServer(pki);
}, 60_000);
afterAll(async () => {
  await server[Symbol.asyncDispose]();
  pki[Symbol.dispose]();
});

test("is up while the API server knows who holds the kubeconfig", async () => {
  const shot = async (file: string): Promise<number> => {
    using shooter = kubeconfigShots({ params: { file }, deadlineMs: 10_000 } as unknown as ShotContext);
    return await shooter.fire(0);
  };
  const file = pki.connection([server]).kubeconfig;
  server.answer = (_, response) => void response.writeHead(200).end("{}");
  expect(await shot(file)).toBe(SHOT.ok);
  expect(server.asked.at(-1)?.path).toBe("/api");
  server.answer = (_, response) => void response.writeHead(403).end("{}");
  expect(await shot(file)).toBe(SHOT.status4xx);
  expect(await shot(`${file}.missing`)).not.toBe(SHOT.ok);
});
