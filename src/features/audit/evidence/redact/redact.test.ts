import { describe, expect, test } from "vitest";
import { recordField } from "../../../../core/records/recorded.ts";
import {
  digestsText,
  parseDigests,
  readRedactedJournal,
} from "../../../../evidence/redacted-journal.ts";
import { messageText, say } from "../../../../text/say.ts";
import { sha256 } from "../../../../util/digest.ts";
import { redactJournal } from "./lines.ts";
import { REDACT_FIELDS, type RedactField, type RedactRules, redactText } from "./rules.ts";
import { makeTokens } from "./tokens.ts";

const NAMES = {
  operator: ["ana"],
  host: ["runner-1"],
  target: ["lab"],
  key: ["/firedrill/x/s/"],
  address: ["shop.example.org"],
};
const ALL = new Set(Object.keys(REDACT_FIELDS) as RedactField[]);

function redactWithHashes(text: string, over: Partial<RedactRules> = {}): string {
  return redactText({ fields: ALL, words: [], names: NAMES, ...over })(text, () => "#");
}

test.each([
  ["started by ana on runner-1", "started by # on #"],
  [
    "the manager of lab-control-plane, lab2, laboratory",
    "the manager of #-control-plane, lab2, laboratory",
  ],
  ["Susana of the collab", "Susana of the collab"],
  ["mail ana.b+x@example.com now", "mail # now"],
  ["dial 10.2.3.4:2379, [fd00::1]:2380 and fd00:10:244::5", "dial #, # and #"],
  ["https://etcd.corp.example:2379/health of etcd.corp.example:2380", "https://#/health of #"],
  [
    "127.0.0.1:2379, [::1]:2379, http://localhost:80/x",
    "127.0.0.1:2379, [::1]:2379, http://localhost:80/x",
  ],
  ["--data-dir=/var/lib/etcd/m1 ~/x/y.yaml and/or 3/3", "--data-dir=# # and/or 3/3"],
  ["GET /api/v1/nodes, /livez, /readyz?verbose", "GET /api/v1/nodes, /livez, /readyz?verbose"],
  ["see OPS-4711, not SHA-256, UTF-8 or CP-10", "see #, not SHA-256, UTF-8 or CP-10"],
  ["key /firedrill/x/s/00012", "key #00012"],
  ["at 12:30:45, version 3.6.16, +1:02", "at 12:30:45, version 3.6.16, +1:02"],
])("%s", (text, expected) => {
  expect(redactWithHashes(text)).toBe(expected);
});

test("only the selected fields are redacted, and custom words match anywhere", () => {
  expect(redactWithHashes("ana at 10.2.3.4", { fields: new Set<RedactField>(["address"]) })).toBe(
    "ana at #",
  );
  expect(redactWithHashes("AcmeCorp (a.b*)", { fields: new Set(), words: ["Acme", "a.b*"] })).toBe(
    "#Corp (#)",
  );
  expect(redactWithHashes("ana", { fields: new Set() })).toBe("ana");
});

test("a token is a digest of salt and value, and depends on the secret", () => {
  const tokens = makeTokens("s1");
  const token = tokens.tokenOf("ana");
  expect(tokens.tokenOf("ana")).toBe(token);
  expect(makeTokens("s1").tokenOf("ana")).toBe(token);
  expect(makeTokens("s2").tokenOf("ana")).not.toBe(token);
  const [disclosed] = tokens.disclosures();
  expect(`redacted:sha256:${sha256(`${disclosed?.salt ?? ""}${disclosed?.value ?? ""}`)}`).toBe(
    token,
  );
});

function buildChain(bodies: readonly object[]): string {
  let prev = "0".repeat(64);
  return bodies
    .map((body, seq) => {
      const line = JSON.stringify({
        seq,
        ts: "2026-01-01T00:00:00.000Z",
        atMs: seq,
        prev,
        ...body,
      });
      prev = sha256(line);
      return `${line}\n`;
    })
    .join("");
}

const JOURNAL = buildChain([
  {
    type: "run.started",
    salt: "c2FsdA",
    data: {
      run: "r1",
      operator: "ana",
      host: { name: "runner-1" },
      parameters: { "10.0.0.1": "lab" },
    },
  },
  { type: "hold", data: { step: "s1", plannedMs: 5 } },
  { type: "data.checked", data: { lost: 2, lostExamples: [4, 5], hashes: { "lab-m1": "a" } } },
  { type: "aborted", data: { by: "signal", reason: "ana pressed Ctrl-C" } },
  { type: "run.sealed", data: { events: 4 } },
]);

function redacted(journal = JOURNAL): ReturnType<typeof redactJournal> {
  return redactJournal(journal, {
    replace: redactText({ fields: ALL, words: ["signal"], names: NAMES }),
    tokenOf: makeTokens("s").tokenOf,
    dropLostExamples: true,
    ledgerDigest: (digest) => digest,
  });
}

describe("a redacted journal", () => {
  const copy = redacted();
  const lines = copy.text.split("\n");

  test("keeps unaffected lines verbatim and marks the rest", () => {
    expect([copy.lines, copy.redactedLines]).toEqual([5, 3]);
    expect(lines[1]).toBe(JOURNAL.split("\n")[1]);
    expect(lines[4]).toBe(JOURNAL.split("\n")[4]);
    expect(JSON.parse(lines[0] ?? "")).toMatchObject({
      redacted: { line: sha256(JOURNAL.split("\n")[0] ?? ""), values: 4 },
    });
  });

  test("contains neither removed values nor line salts", () => {
    expect(copy.text).not.toMatch(/ana|runner-1|lab|10\.0\.0\.1|c2FsdA|\[4,5\]/);
  });

  test("keeps event constants even if they match a redacted name", () => {
    expect(lines[3]).toContain('"by":"signal"');
  });

  test("verifies against the digests of the original lines", () => {
    const read = readRedactedJournal(copy.text, copy.digests);
    expect([read.problem, read.sealed, read.redactedLines, read.head]).toEqual([
      null,
      true,
      3,
      copy.digests[4],
    ]);
    expect(digestsText(read.events, read.head)).toBe(
      copy.digests.map((digest) => `${digest}\n`).join(""),
    );
    expect(parseDigests(digestsText(read.events, read.head))).toEqual(copy.digests);
  });

  const edits: readonly (readonly [string, (lines: string[]) => string[], string])[] = [
    [
      "a whole line edited",
      (all) => all.with(1, all[1]?.replace("5", "6") ?? ""),
      "line 2 was changed, but is not marked as redacted",
    ],
    [
      "a redacted line with another digest",
      (all) => all.with(0, all[0]?.replace(/"line":"./, '"line":"z') ?? ""),
      "line 1 is redacted, but its digest",
    ],
    [
      "a redacted line without its mark",
      (all) => all.with(0, all[0]?.replace(/,"redacted":.*/, "}") ?? ""),
      "line 1 was changed, but is not marked as redacted",
    ],
    [
      "a mark that is none",
      (all) => all.with(0, all[0]?.replace(/"redacted":.*/, '"redacted":true}') ?? ""),
      "line 1 has an invalid redaction mark",
    ],
    ["a line removed", (all) => all.toSpliced(1, 1), "line 2 is redacted, but its digest"],
    [
      "two lines swapped",
      (all) => [all[0] ?? "", all[2] ?? "", all[1] ?? "", ...all.slice(3)],
      "line 2 is redacted",
    ],
    [
      "the tail cut",
      (all) => [...all.slice(0, 4), ""],
      "the journal has 4 lines, but the digests file lists 5 digests",
    ],
    ["half a line", (all) => all.slice(0, 5), "the last line is cut off"],
    ["no JSON", (all) => all.with(1, "x"), "line 2 is not an event"],
    [
      "another predecessor in a redacted line",
      (all) => all.with(2, all[2]?.replace(/"prev":"../, '"prev":"zz') ?? ""),
      "the hash chain breaks between line 3 and the previous line",
    ],
    [
      "another number in a redacted line",
      (all) => all.with(2, all[2]?.replace('"seq":2', '"seq":7') ?? ""),
      "line 3 is out of order",
    ],
  ];
  test.each(edits)("%s is detected", (_name, edit, problem) => {
    const read = readRedactedJournal(edit(copy.text.split("\n")).join("\n"), copy.digests);
    expect(messageText(read.problem ?? "")).toContain(problem);
    expect(read.sealed).toBe(false);
  });

  test("a malformed digest list parses as null", () => {
    expect(parseDigests("x\n")).toBeNull();
    expect(parseDigests("a".repeat(64))).toBeNull();
    expect(parseDigests("")).toEqual([]);
  });
});

test("a URL probe loses its host but keeps the ID that objectives use", () => {
  const placed = {
    probe: "customers@shop.example.org",
    subject: "shop.example.org",
    request: "GET https://shop.example.org/",
    protocol: "https",
    pagePath: "/cart/ana",
    connection: "new",
  };
  const journal = buildChain([
    { type: "probe.placed", data: { ...placed, node: "lab-w1" } },
    { type: "probe.skipped", data: { probe: "more", why: "10.1.2.3:80 refused" } },
    {
      type: "step.intent",
      data: { reach: { lost: [{ name: "ana/cart", pods: 1 }], watchedNodes: ["lab-w2"] } },
    },
  ]);
  const replace = redactText({ fields: ALL, words: ["new"], names: NAMES });
  const { text } = redactJournal(journal, {
    replace,
    tokenOf: () => "#",
    dropLostExamples: true,
    ledgerDigest: (digest) => digest,
  });
  expect(text).not.toMatch(/example|lab|ana|10\.1/);
  expect(text).toContain(
    '{"probe":"customers@#","subject":"#","request":"GET https://#/","protocol":"https","pagePath":"/cart/#","connection":"new","node":"#-w1"}',
  );
});

function copyEvent(type: string, data: object): unknown {
  const { text } = redactJournal(buildChain([{ type, data }]), {
    replace: (plain) => plain,
    tokenOf: () => "#",
    dropLostExamples: false,
    ledgerDigest: (digest) => digest,
  });
  return (JSON.parse(text) as { data: unknown }).data;
}

const ANSWERED = say`"${"select name"}" returned "${"Ada"}"`;

test.each<readonly [string, string, object, object]>([
  ["an unknown event", "patient.seen", { name: "Ada", born: 1984 }, {}],
  ["an unknown field", "hold", { step: "s1", patient: "Ada", born: 1984 }, { step: "s1" }],
  ["a runbook's output", "runbook.ran", { exitCode: 1, output: "Ada" }, { exitCode: 1 }],
  [
    "a pod's events and log",
    "workload.diagnosed",
    { pods: [{ podLog: ["Ada"], podEvents: ["Ada"], podErrors: [{ line: "Ada" }] }] },
    { pods: [{ podLog: [], podEvents: [], podErrors: [] }] },
  ],
  [
    "a command and what it printed",
    "act",
    {
      op: { op: "command.run", argv: ["echo", "Ada"], timeoutMs: 5 },
      exact: "echo Ada",
      evidence: { exitCode: 0, stdout: "Ada", rows: 17, sqlError: ANSWERED },
    },
    {
      op: { op: "command.run", argv: ["#", "#"], timeoutMs: 5 },
      exact: "#",
      evidence: { exitCode: 0 },
    },
  ],
  ["the error of a command", "act", { evidence: "Ada" }, { evidence: "#" }],
  [
    "what was compared",
    "effect.checked",
    { before: 17, after: { Ada: 1 } },
    { before: null, after: null },
  ],
  [
    "an answer inside our sentence",
    "assertion.checked",
    { ...recordField("observed", ANSWERED), evidence: { value: 17 } },
    { observed: '"#" returned "#"', message: { say: ANSWERED.say, with: ["#", "#"] } },
  ],
  [
    "a sentence that isn't ours",
    "note",
    { text: "Ada", message: { say: "Ada" } },
    { text: "#", message: { say: "{0}", with: ["#"] } },
  ],
  ["a URL's query", "probe.placed", { request: "GET /a?who=Ada" }, { request: "GET /a?#" }],
  [
    "parameters and digests",
    "run.started",
    {
      parameters: { who: "Ada", hold: "5s" },
      playbook: { sha256: "ab" },
      target: { fingerprint: "cd" },
    },
    {
      parameters: { who: "#", hold: "5s" },
      playbook: { sha256: "#" },
      target: { fingerprint: "#" },
    },
  ],
  [
    "a signature",
    "approval.used",
    { approver: { signature: "ab" } },
    { approver: { signature: "#" } },
  ],
])("%s can't leave, whichever names are replaced", (_what, type, data, copy) => {
  expect(copyEvent(type, data)).toEqual(copy);
});

test("a sentence keeps the names that the copy shows anyway", () => {
  const seen = say`"${"m1"}" returned "${"Ada"}"`;
  expect(
    copyEvent("down.checked", { found: [{ name: "m1", ...recordField("what", seen) }] }),
  ).toMatchObject({ found: [{ what: '"m1" returned "#"' }] });
});
