import { expect, test } from "vitest";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Sources } from "../../../probes/request/build.ts";
import { readSentSecrets } from "../../../probes/service/team-secrets.ts";
import { maskLogs } from "./mask-team-secrets.ts";

const { signal } = new AbortController();

function readLog(body: string, secrets: Parameters<typeof maskLogs>[1], limit = 1000) {
  const kube = { raw: async () => ({ status: 200, body }) } as unknown as KubeClient;
  return maskLogs(kube, secrets).raw(`/pods/a/log?limitBytes=${limit}`, {}, signal);
}

test("a log loses a login's password in each spelling that was sent", async () => {
  const password = { env: "PW" };
  const settings = { url: "http://a/", form: { password }, basicAuth: { user: "u", password } };
  const params = { url: "http://a/", team: { login: { settings } } };
  const probe = { id: "a", type: "service", everyMs: 1, deadlineMs: 1, params };
  const sources = { kube: null, shell: { env: { PW: "open sesame!" } } } as unknown as Sources;
  const log = `got open sesame!, open+sesame%21, ${btoa("u:open sesame!")}`;
  const { body } = await readLog(log, () => readSentSecrets([probe], sources, signal));
  expect(body).toBe("got [redacted], [redacted], [redacted]");
});

test("a line that the limit cut is dropped", async () => {
  expect((await readLog("ok\ngot sesa", async () => ["sesame"], 11)).body).toBe("ok\n");
});

test("there is no log if the secrets can't be read", async () => {
  expect((await readLog("got sesame", () => Promise.reject(new Error("gone")))).body).toBe("");
});
