// Tests a team's requests from the runner's trial to the probing pod's schedule, against a small
// application with a login.

import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { webServer } from "../../../test/support/web-server.ts";
import { createError } from "../../core/errors.ts";
import { SAMPLE } from "../../core/probe.ts";
import { messageText, say } from "../../text/say.ts";
import { monoMs } from "../../util/clock.ts";
import { sha256 } from "../../util/digest.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { buildRequest, type Sources } from "../request/build.ts";
import type { LoginSettings, RequestSettings } from "../request/fields.ts";
import { openSender } from "../request/send.ts";
import { drainJob } from "./drain.ts";
import { type AgentLink, openLink } from "./link.ts";
import { createAgent } from "./serve.ts";
import { tryOnce } from "./try-request.ts";
import { buildTeamCandidates, tryTeamRequests } from "./try-team-requests.ts";

const { signal } = new AbortController();
const PATIENTLY = { timeout: 60_000 };
const PASSWORD = 'a&b=c +%"\\é';
const SOURCES = {
  kube: null,
  shell: { env: { RIGHT: PASSWORD, WRONG: "nope" } },
} as unknown as Sources;
const probe = { id: "customers", type: "service", everyMs: 50, deadlineMs: 20_000, params: {} };

type Call = Partial<RequestSettings> & { readonly url: string };
type Login = Call & Pick<LoginSettings, "token">;

const FORM: Login = { url: "/login", form: { password: { env: "RIGHT" } } };
const API: Login = { url: "/token", json: { user: { password: { env: "RIGHT" } } } };
const NOTES: Call = { url: "/notes" };
const WRITE: Call = { url: "/notes", method: "POST", body: "a" };

function createApplication() {
  const state = { sessions: new Set<string>(), logins: 0, writes: 0, cutsWrites: false };
  const logIn = (password: unknown): string | null => {
    state.logins += 1;
    if (password !== PASSWORD) return null;
    state.sessions.add(`session-${state.logins}`);
    return `session-${state.logins}`;
  };
  const serveLogin = (url: string, body: string, response: ServerResponse): unknown => {
    if (url === "/token") {
      const token = logIn((JSON.parse(body) as { user: { password: string } }).user.password);
      const headers = { "x-token": token ?? "" };
      const json = JSON.stringify({ data: { token, broken: "a\nb" } });
      return response.writeHead(token === null ? 401 : 200, headers).end(json);
    }
    const id = logIn(new URLSearchParams(body).get("password")) ?? "anonymous";
    const cookies = ["id=old", `id=${id}; Secure`, "flash=x; Max-Age=0"];
    return response.writeHead(302, { location: "/", "set-cookie": cookies }).end();
  };
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<unknown> => {
    const { url = "", method, headers } = request;
    const body = await text(request);
    if (url === "/login" || url === "/token") return serveLogin(url, body, response);
    if (method === "POST") state.writes += 1;
    if (method === "POST" && state.cutsWrites) return request.socket.destroy();
    const isKnown = [...state.sessions].some(
      (id) => headers.cookie === `id=${id}` || headers.authorization === `Bearer ${id}`,
    );
    if (url === "/public") return response.writeHead(204).end();
    if (url === "/inline") return response.end(isKnown ? "Your notes" : "Log in");
    if (!isKnown || url === "/admin") return response.writeHead(302, { location: "/login" }).end();
    if (url === "/form") return response.writeHead(302, { location: "/notes/7?a=b" }).end();
    return response.end("Your notes");
  };
  return { state, serve };
}

async function start() {
  await using starting = resourceStack();
  const { state, serve } = createApplication();
  const web = starting.use(await webServer((request, response) => void serve(request, response)));
  const agent = createAgent({
    tokenDigest: sha256("t"),
    lookup: () => undefined,
    onContact: () => undefined,
  });
  await once(agent.listen(0, "127.0.0.1"), "listening");
  starting.use({ [Symbol.dispose]: () => void agent.close() });
  const open = (): AgentLink =>
    openLink(async () => connect((agent.address() as AddressInfo).port, "127.0.0.1"), "t");
  const locate = (call: Call) => ({ ...call, url: `http://${web.host}${call.url}` });
  const toSettings = (call: Call, login?: Login): RequestSettings => ({
    redirectsTo: null,
    connection: "mixed",
    ...locate(call),
    team: {
      workload: "shop/web",
      isWrite: call.method === "POST",
      everyMs: 20,
      login: login && {
        settings: { method: "POST", ...locate(login) },
        deadlineMs: probe.deadlineMs,
        token: login.token,
      },
    },
  });
  const place = async (login: Login | undefined, calls: readonly Call[]) => {
    const destinations = calls.map((call) => ({ subject: "a", settings: toSettings(call, login) }));
    const [candidates = []] = await buildTeamCandidates(destinations, SOURCES, signal);
    const tried = await tryTeamRequests(candidates, { probe, openLink: open }, signal);
    return {
      reasons: tried.flatMap((each) => ("why" in each ? messageText(each.why) : [])),
      working: tried.flatMap((each) => ("settings" in each ? each.settings : [])),
    };
  };
  return { state, open, place, toSettings, [Symbol.asyncDispose]: starting.keep() };
}

const BEARER = { header: "authorization", prefix: "Bearer " };

test.each<[string, Login, Call[]]>([
  ["a form's cookie", FORM, [NOTES, WRITE, { url: "/public" }]],
  ["a JSON field", { ...API, token: { ...BEARER, fromField: "data.token" } }, [NOTES]],
  ["a header", { ...API, token: { ...BEARER, fromHeader: "X-Token" } }, [NOTES]],
  ["an expected redirect", FORM, [{ ...WRITE, url: "/form", redirectsTo: "/notes/*" }]],
  ["an expected text", FORM, [{ url: "/inline", expectText: "Your notes" }]],
])("one login serves all requests, with %s", async (_name, login, calls) => {
  await using app = await start();
  const { reasons, working } = await app.place(login, calls);
  expect([reasons, working.length, app.state.logins]).toEqual([[], calls.length, 1]);
});

test("a copy through a route takes the first way that works, with the same session", async () => {
  await using app = await start();
  const direct = { subject: "a", settings: app.toSettings(NOTES, FORM) };
  const [wrong, route] = [app.toSettings({ url: "/admin" }, FORM), { name: "r", controller: "c" }];
  const destinations = [
    direct,
    { subject: "works", settings: wrong, fallbacks: [direct.settings], route },
    { subject: "fails", settings: wrong, route },
  ];
  const [candidates = []] = await buildTeamCandidates(destinations, SOURCES, signal);
  expect(await tryTeamRequests(candidates, { probe, openLink: app.open }, signal)).toMatchObject([
    { destination: direct },
    { destination: { subject: "works" }, settings: direct.settings },
    { subject: "fails", why: expect.anything() },
  ]);
  expect(app.state.logins).toBe(1);
});

test.each<[string, Login | undefined, Call[]]>([
  ["returned 401", { ...API, json: { user: { password: { env: "WRONG" } } } }, [NOTES]],
  ["set no cookie", API, [NOTES]],
  ['no token in "data.jwt"', { ...API, token: { ...BEARER, fromField: "data.jwt" } }, [NOTES]],
  ["no token in", { ...API, token: { ...BEARER, fromField: "data.broken" } }, [NOTES]],
  ["302 instead of 200–299", { ...FORM, form: { password: { env: "WRONG" } } }, [NOTES]],
  ["a redirect may lead to a login page", undefined, [NOTES]],
  ["not the expected redirect", FORM, [{ url: "/admin", redirectsTo: "/notes/*" }]],
  ["same redirect without the login", FORM, [NOTES, { url: "/admin", redirectsTo: "/login" }]],
  ["returns 200 without the login too", FORM, [NOTES, { url: "/inline" }]],
  ["nothing shows that it works", FORM, [{ url: "/public" }]],
])("the trial refuses with: %s", async (reason, login, calls) => {
  await using app = await start();
  const { reasons } = await app.place(login, calls);
  expect(reasons).toEqual([expect.stringContaining(reason)]);
  expect(reasons[0]).not.toMatch(/nope|session-|a&b/);
  expect(app.state.logins).toBeLessThanOrEqual(1);
});

test("a lost session fails requests until a new login, and no write is repeated", async () => {
  await using app = await start();
  const { working } = await app.place(FORM, [WRITE]);
  const request = await buildRequest(working[0] ?? NOTES, SOURCES, signal);
  const before = app.state.writes;
  using link = app.open();
  app.state.sessions.clear();
  const schedule = { t0Ms: monoMs(), everyMs: 20, maxDelayMs: 60_000, deadlineMs: 20_000 };
  await link.ask({ op: "start", id: "a", request, ...schedule }, signal);
  await expect.poll(() => app.state.sessions.size, PATIENTLY).toBe(1);
  const renewedAt = app.state.writes;
  await expect.poll(() => app.state.writes, PATIENTLY).toBeGreaterThan(renewedAt + 20);
  const samples = (await Array.fromAsync(drainJob(link, "a", signal))).flat();
  const codes = samples.toSorted(([a], [b]) => a - b).map(([, code]) => code);
  expect([codes[0], codes.at(-1)]).toEqual([SAMPLE.loggedOut, SAMPLE.ok]);
  expect([app.state.writes - before, app.state.logins]).toEqual([codes.length, 2]);
  expect((await link.ask({ op: "secrets" }, signal)).secrets).toEqual(["session-1", "session-2"]);
});

test("a write whose connection is cut is not sent again, in the trial or later", async () => {
  await using app = await start();
  const request = await buildRequest(app.toSettings({ ...WRITE, url: "/public" }), SOURCES, signal);
  const sender = openSender(request, probe.deadlineMs);
  for (let sent = 0; sent < 3; sent++) expect((await sender.send()).code).toBe(SAMPLE.ok);
  app.state.cutsWrites = true;
  expect((await sender.send().finally(sender.close)).code).toBe(SAMPLE.reset);
  expect(app.state.writes).toBe(4);
  expect((await app.place(undefined, [WRITE])).reasons).toHaveLength(1);
  expect(app.state.writes).toBe(5);
});

test("a write is not asked for again when the pod's reply is lost", async () => {
  await using app = await start();
  const request = await buildRequest(app.toSettings(WRITE), SOURCES, signal);
  let asked = 0;
  const ask: AgentLink["ask"] = async () => {
    if (++asked > 1) return { nowMs: 0, answer: { code: SAMPLE.ok, detail: "200" } };
    throw createError("KUBE_UNREACHABLE", say`the connection to the pod ended early`);
  };
  await expect(tryOnce({ ask }, request, 1000, signal)).rejects.toThrow("ended early");
});
