// No module's variable may carry data from one command or run to another. Pass a value instead.
import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const src = fileURLToPath(new URL("../../../src/", import.meta.url));

/** The variables that may change, as "FILE NAME", by the reason that they carry no such data. */
const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  "It remembers a result that depends only on its key.": [
    "core/kube/control-plane/leader-leases.ts known",
    "features/offsite/earlier-subjects.ts knownByBucket",
    "measure/series.ts USUAL_REQUESTS",
    "playbook/schema/measuring.ts lifelineShape",
    "playbook/schema/measuring.ts probeShape",
    "playbook/schema/method.ts drillStep",
    "text/say.ts printers",
    "util/secrets/locate.ts searches",
  ],
  "It remembers a fact about this machine, or a file of this package.": [
    "features/exercises/app/limit-origins.ts readShippedTexts",
    "features/runbooks/check-call.ts RELEASES",
    "system/sandbox/sandbox.ts methods",
    "util/os/macos.ts bootSession",
    "util/os/macos.ts self",
  ],
  "It holds the login of this machine's user until that expires. Each new one may prompt.": [
    "clients/kube/auth/credential-plugin.ts plugins",
    "features/buckets/clients/s3/aws-login.ts logins",
  ],
  "It only queues or merges calls that compete for Docker, an sshd, a kubelet or ps.": [
    "nodes/access/docker/addresses.ts lastStart",
    "nodes/access/ssh/connection.ts hurriedLogins",
    "nodes/access/ssh/connection.ts logins",
    "nodes/layouts/kubeadm/stuck-kubelet.ts freedAt",
    "util/os/macos-sockets.ts socketsOf",
    "util/os/macos.ts statesOf",
  ],
  "Its value belongs to one call, and no other reads it.": [
    "util/clock.ts passedClock",
    "util/duration.ts PART",
    "util/op-progress.ts listener",
    "util/secrets/known.ts known",
  ],
  "Its file is a program, with a process or thread of its own.": [
    "features/databases/probes/writer/loader.ts loading",
    "features/live-page/web/worker.ts chartDueMs",
    "features/live-page/web/worker.ts chartedStep",
    "features/live-page/web/worker.ts stopReason",
    "probes/service/agent.ts connections",
    "probes/service/agent.ts expiry",
    "probes/service/agent.ts silence",
    "probes/worker.ts faultEvents",
    "probes/worker.ts stopping",
    "targets/guardian.ts stop",
    "targets/local/supervisor.ts stop",
  ],
};

const DECLARATION = /^(?:export )?(const|let|var) (\w+)(?::(?:=>|[^=;])+)?(?: ?=\s+(.*))?/gm;
/** An empty collection, an object with private state, or a function that remembers. */
const HOLDS_STATE =
  /^(?:\[\]|\{\}|new (?:Map|Set)(?:<.*>)?\(\)|(?:memoize|shareReads)\b|new (?!Map|Set|RegExp|URL|Intl|Text|AbortController\(\)\.signal))/;

/** Finds the top-level variables that can change. The formatter starts each in the first column. */
function listState(code: string): readonly string[] {
  return [...code.matchAll(DECLARATION)].flatMap(([, keyword, name = "", value = ""]) => {
    const change = new RegExp(
      String.raw`(?<![\w.])${name}(?:\.\w+|\[[^\]]+\])*(?:\.(?:add|set|delete|clear|push|pop|shift|unshift|splice)\(|(?<=\]|\.\w+)(?: (?:[-+]|\?\?|\|\|)?= |\+\+|--))`,
    );
    return keyword !== "const" || HOLDS_STATE.test(value) || change.test(code) ? [name] : [];
  });
}

test.each([
  ["let a: Thread | null = null;", true],
  ["export const a = new Map<string, Flood>();", true],
  ["const a: string[] = [];", true],
  ["const a = new Slots(4);", true],
  ["const a = { runs: 0 };\nfunction count() {\n  a.runs += 1;\n}", true],
  ['const a = new Set(["x"]);\nconst note = (name) => a.add(name);', true],
  ['const a = new Set(["x"]);\nfunction read() {\n  let b = a.has("y");\n}', false],
])("%j holds state: %s", (code, holdsState) => {
  expect(listState(code)).toEqual(holdsState ? ["a"] : []);
});

test("every module's variable that can change is listed with its reason", () => {
  const found = (readdirSync(src, { recursive: true }) as string[])
    .filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts"))
    .flatMap((file) =>
      listState(readFileSync(join(src, file), "utf8")).map(
        (name) => `${file.split(sep).join("/")} ${name}`,
      ),
    );
  expect(found.toSorted()).toEqual(Object.values(ALLOWED).flat().toSorted());
});
