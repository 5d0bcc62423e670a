import { expect, test } from "vitest";
import { SAMPLE } from "../../core/probe.ts";
import type { Answer, Request } from "../request/attempt.ts";
import { sendCrowd } from "./crowd.ts";
import type { AgentLink } from "./link.ts";
import type { Destination } from "./requests.ts";
import { buildCandidates, tryDestination } from "./try-destination.ts";
import { describeWorkingProbe } from "./working-probe.ts";

const { signal } = new AbortController();
const probe = {
  id: "customers",
  type: "service",
  everyMs: 50,
  deadlineMs: 2000,
  params: { others: true },
};
const OK: Answer = { code: SAMPLE.ok, detail: "200" };
const SILENT: Answer = { code: SAMPLE.deadline, detail: "" };
const WEB: Destination = { subject: "shop/web", settings: { url: "http://web/" } };
const BARE = [{ url: "tcp://web:80" }];

/** The server takes `room` slow requests at once, in 8 s each. */
async function place(
  destination: Destination,
  answer: (request: Request, deadlineMs: number) => Answer,
  { room = 30, timesRecovery = false, aloneMs = 8000, crowdedMs = 8000 } = {},
) {
  const ask: AgentLink["ask"] = async (question) =>
    question.op === "try"
      ? { nowMs: 0, answer: answer(question.request, question.deadlineMs), timesMs: [aloneMs] }
      : { nowMs: 0, timesMs: Array.from({ length: room }, () => crowdedMs) };
  const openLink = () => ({ ask, [Symbol.dispose]: () => undefined });
  const candidates = await buildCandidates(destination, { kube: null, shell: undefined }, signal);
  const tried = await tryDestination(
    candidates,
    { probe, openLink, isMeshed: false, timesRecovery },
    signal,
  );
  return tried.map((each) => {
    if ("why" in each) return "failing";
    const { spec, placed } = describeWorkingProbe({ probe, destinations: [destination] }, each, {
      node: "a",
      zone: null,
    });
    expect(placed.expectsRefusal ?? false).toBe(placed.request.endsWith("(404)"));
    return `${spec.id}: ${placed.request} every ${spec.everyMs}`;
  });
}

const USUAL = "customers: GET http://web/ every 50";

test.each([
  [{}, [USUAL, "customers@slow: GET http://web/export every 400"]],
  [{ room: 6 }, [USUAL, "customers@slow: GET http://web/export every 4000"]],
  [{ room: 1 }, ["failing"]],
  [{ timesRecovery: true }, [USUAL]],
])("a slow page with %j gives %j", async (options, probes) => {
  const named = { ...WEB, settings: { url: "http://web/export" }, usual: WEB };
  const answer = ({ url }: Request, deadlineMs: number) =>
    url.endsWith("export") && deadlineMs < 8000 ? SILENT : OK;
  expect(await place(named, answer, options)).toEqual(probes);
});

test.each([
  [{ aloneMs: 60, crowdedMs: 180 }, 200],
  [{ aloneMs: 60, crowdedMs: 70 }, 50],
  [{ aloneMs: 5, crowdedMs: 15 }, 50],
])("a front page with %j is asked every %i ms", async (times, everyMs) => {
  expect(await place(WEB, () => OK, times)).toEqual([
    `customers: GET http://web/ every ${everyMs}`,
  ]);
});

test.each([
  [[404], "GET http://web/ (404)"],
  [[404, 403], "TCP web:80"],
  [[429], "TCP web:80"],
])("a page that may give any answer, and gives %j, leads to %s", async (statuses, label) => {
  let sent = 0;
  const answer = ({ url, status }: Request): Answer => {
    if (url.startsWith("tcp:")) return { code: SAMPLE.ok, detail: "" };
    const given = statuses[sent++ % statuses.length];
    return { code: given === status ? SAMPLE.ok : SAMPLE.status4xx, detail: String(given) };
  };
  const settings = { ...WEB.settings, anyAnswer: true };
  expect(await place({ ...WEB, settings, fallbacks: BARE }, answer)).toEqual([
    `customers: ${label} every 50`,
  ]);
});

test("a silent destination is given up after four tries", async () => {
  const sent: Request[] = [];
  const answer = (request: Request) => {
    sent.push(request);
    return SILENT;
  };
  expect(await place({ ...WEB, fallbacks: BARE }, answer)).toEqual(["failing"]);
  expect(sent).toHaveLength(4);
});

test("a crowd stops growing once the usual page gets no answer", async () => {
  const full = Promise.withResolvers<Answer>();
  let sent = 0;
  const slow = () => {
    sent += 1;
    return full.promise;
  };
  const quick = async () => {
    if (sent < 8) return OK;
    full.resolve(OK);
    return SILENT;
  };
  expect(await sendCrowd(slow, quick, 30)).toHaveLength(6);
  expect(sent).toBe(9);
});
