import { expect, test } from "vitest";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Playbook } from "../../../core/playbook.ts";
import type { Sources } from "../../../probes/request/build.ts";
import { readSentSecrets } from "../../../probes/service/team-secrets.ts";
import { maskLogs, maskReleaseLogs } from "./mask-team-secrets.ts";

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

test("a line that the limit cut is blanked, and the log still fills its limit", async () => {
  const { body } = await readLog("ok\ngot sesa", async () => ["sesame"], 11);
  expect(body).toBe("ok\n".padEnd(11));
});

test("a failed release can't quote the team's variables", async () => {
  const login = { method: "POST", path: "/", form: { password: { env: "PW" } } };
  const playbooks = [{ workloads: { web: { login } } }] as unknown as readonly Playbook[];
  const kube = { raw: async () => ({ status: 200, body: "got open+sesame" }) };
  const change = (_op: unknown, access: { kube: KubeClient }) =>
    access.kube.raw("/log", {}, signal);
  const masked = maskReleaseLogs({ change } as never, playbooks, { PW: "open sesame" });
  const quoted = await masked.change({} as never, { kube } as never, signal);
  expect(quoted).toMatchObject({ body: "got [redacted]" });
});

test("there is no log if the secrets can't be read", async () => {
  expect((await readLog("got sesame", () => Promise.reject(new Error("gone")))).body).toBe("");
});
