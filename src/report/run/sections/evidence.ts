// Digests that tie the page to the journal, commands to verify it, and the report's limits.
import type { RunRecord } from "../../../core/records/record.ts";
import { counted, type Message, say, type Text } from "../../../text/say.ts";
import { formatInstant } from "../../format.ts";

/** Small enough to read before it is run. */
const CHAIN_CHECK = `python3 - events.jsonl <<'END'
import hashlib, json, sys
head = "0" * 64
for number, line in enumerate(open(sys.argv[1], "rb"), 1):
    line = line.rstrip(b"\\n")
    if json.loads(line)["prev"] != head:
        sys.exit(f"line {number} does not follow from the line before it")
    head = hashlib.sha256(line).hexdigest()
print(head)
END`;

import {
  code,
  type Inline,
  list,
  listing,
  paragraph,
  passFailBadge,
  phrase,
  type Section,
  unfold,
  wideFacts,
  withNote,
} from "../../document/model.ts";

/**
 * Checks the files against their list, the list against its signature, then everything with
 * Firedrill. PUBLIC.pem must be obtained separately from the report.
 */
const COMMANDS: readonly (readonly [command: string, what: Message])[] = [
  ["sha256sum --strict -c SHA256SUMS", say`no file was changed`],
  [
    "openssl dgst -sha256 -verify PUBLIC.pem -signature SHA256SUMS.sig SHA256SUMS",
    say`the list of files was signed by the owner of PUBLIC.pem`,
  ],
  [
    "firedrill report verify --key PUBLIC.pem .",
    say`both checks above, plus that the journal's hash chain is intact and that this page matches the journal`,
  ],
];

export function evidencePart(record: RunRecord): Section {
  const { complete, journal } = record;
  return {
    id: "evidence",
    title: say`Evidence, and how to check it`,
    summary: complete
      ? passFailBadge(true, say`sealed, chain intact`, "")
      : passFailBadge(false, "", journal.problem ?? say`not sealed`),
    body: [
      wideFacts(digests(record)),
      paragraph(
        say`Run these commands in the run's folder. Get the public key ${"PUBLIC.pem"} directly from the operator; don't trust a copy sent with this report. If ${"SHA256SUMS.sig"} is missing, the run was not signed. See ${"docs/verify.md"}.`,
      ),
      list(COMMANDS.map(([command, what]) => withNote(code(command), what))),
      paragraph(
        say`Each line of the journal holds the SHA-256 of the line before it, so the last digest covers everything. The digest reveals later changes, but doesn't prove who wrote the journal. Give a copy of it to a second person.`,
      ),
      unfold(say`Check the hash chain using only Python`, listing(CHAIN_CHECK)),
    ],
  };
}

function digests(record: RunRecord): readonly (readonly [Text, Inline])[] {
  const { journal, run } = record;
  const sealed = record.complete ? say`sealed, chain intact` : say`not sealed`;
  return [
    [say`Journal`, say`${"events.jsonl"}, ${counted(journal.events, "event")}, ${sealed}`],
    [say`SHA-256 of the journal's last line`, code(journal.head)],
    ...(journal.salt === undefined
      ? []
      : [[say`Salt of the journal's first line`, code(journal.salt)] as const]),
    [
      say`Playbook (SHA-256)`,
      phrase(code(run.playbook.sha256), `${run.playbook.name}, ${run.playbook.file}`),
    ],
    [
      say`Plan (SHA-256)`,
      record.planDigest === null ? say`no plan was made` : code(record.planDigest),
    ],
    ...(run.approvedPlan === undefined
      ? []
      : [[say`Saved plan (SHA-256)`, code(run.approvedPlan)] as const]),
    [say`Ledger before the run (SHA-256)`, code(run.ledgerHead)],
    [say`Cluster fingerprint`, code(run.target.fingerprint)],
    [
      say`Record`,
      say`${record.schema}, started ${formatInstant(record.startedAt)}, exit code ${record.exitCode}`,
    ],
  ];
}

export function notShownPart({ notShown }: RunRecord): Section | null {
  if (notShown.length === 0) return null;
  return {
    id: "not-shown",
    title: say`What this report doesn't show`,
    summary: String(notShown.length),
    body: [list(notShown)],
  };
}
