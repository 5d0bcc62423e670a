// Findings and decisions that reviewers add beside a run, without changing the run's files. The
// file holds the latest revision and, under `history`, every earlier one with its signature.
import { z } from "zod";
import { SEVERITIES } from "../../../../core/records/proposal.ts";
import { sha256 } from "../../../../util/digest.ts";
import { DAY_MS } from "../../../../util/duration.ts";

export const DECISIONS = ["accepted", "accepted-with-findings", "rejected"] as const;
const STATUSES = ["open", "fixed", "accepted"] as const;
/** Placeholder digest for the first revision. */
const ZERO_DIGEST = "0".repeat(64);
/** More than any drill finds, and few enough that checking every revision stays quick. */
export const MAX_COUNT = 200;

const digest = z.string().regex(/^[0-9a-f]{64}$/, { error: "a SHA-256 is 64 hex digits" });
const text = z.string().min(1).max(2000);
const instant = z.iso.datetime();

/** Finding fields shared by review.json and the file that findings are read from. */
export const findingFields = {
  title: text.meta({ description: "What was found, in one line." }),
  severity: z.enum(SEVERITIES).meta({ description: "The finding's severity." }),
  owner: text.meta({ description: "Who is responsible for the fix." }),
  due: z.iso
    .date({ error: 'expected a date such as "2026-12-31"' })
    .meta({ description: "The due date, in UTC." }),
  ticket: text.meta({ description: "The ticket that tracks the fix." }),
  note: text.meta({ description: "Further details." }),
} as const;

/** A finding's id: letters, digits, dot, dash, underscore. */
export const findingId = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/, {
    error: "an id must be at most 64 letters, digits, dots, dashes and underscores",
  })
  .meta({ description: "The finding's id. Defaults to F1, F2 and so on." });

/** Name of a reviewer or recipient. */
export const personName = text;

const findingSchema = z.strictObject({
  id: findingId,
  ...findingFields,
  owner: findingFields.owner.nullable(),
  due: findingFields.due.nullable(),
  ticket: findingFields.ticket.nullable(),
  note: findingFields.note.nullable(),
  status: z.enum(STATUSES),
  /** Time of the first revision that included it. */
  openedAt: instant,
  /** Time that it was fixed or accepted; null while open. */
  closedAt: instant.nullable(),
  /** Reviewer of the revision that closed it. */
  closedBy: personName.nullable(),
  /** Id of the run that showed it fixed. */
  retestedBy: text.nullable(),
});

const revisionFields = {
  /** 1, 2, 3… */
  revision: z.int().min(1),
  /** SHA-256 of review.json as it was before; 64 zeros in the first. */
  previous: digest,
  reviewer: personName,
  decision: z.enum(DECISIONS),
  /** By the reviewer's clock. */
  reviewedAt: instant,
  reportedTo: personName.nullable(),
  /** Id of the run whose findings this run retests. */
  retestOf: text.nullable(),
  /** Id of the key that signs this revision; null if unsigned. */
  keyId: digest.nullable(),
  /** The signer declares that this key also signed the run. */
  sameKey: z.boolean(),
  findings: z.array(findingSchema).max(MAX_COUNT),
} as const;

export const reviewSchema = z.strictObject({
  schema: z.literal("firedrill.dev/review/v1"),
  run: text,
  /** SHA-256 of run.json. */
  runDigest: digest,
  /** SHA-256 of SHA256SUMS; null when there was none. */
  sums: digest.nullable(),
  ...revisionFields,
  /** `signature`: base64 of the review.json.sig of that revision; null when it had none. */
  history: z
    .array(z.strictObject({ ...revisionFields, signature: z.base64().nullable() }))
    .max(MAX_COUNT),
});

export type Review = Readonly<z.infer<typeof reviewSchema>>;
export type ReviewFinding = Readonly<z.infer<typeof findingSchema>>;
export type ReviewDecision = (typeof DECISIONS)[number];
export type FindingStatus = (typeof STATUSES)[number];

/**
 * Canonical text of review.json. A valid file is byte-identical after being parsed and rendered
 * again.
 */
export function renderReview(review: Review): string {
  return `${JSON.stringify(review, null, 1)}\n`;
}

/** The digest that the next revision stores as `previous`. */
export function reviewDigest(review: Review | null): string {
  return review === null ? ZERO_DIGEST : sha256(renderReview(review));
}

/** The review as of a revision (1 to latest), with its signature if `history` has one. */
export function reviewRevision(
  review: Review,
  revision: number,
): { readonly review: Review; readonly signature: string | null } {
  const earlier = review.history[revision - 1];
  if (earlier === undefined) return { review, signature: null };
  const { schema, run, runDigest, sums } = review;
  const { signature, ...fields } = earlier;
  return {
    review: {
      schema,
      run,
      runDigest,
      sums,
      ...fields,
      history: review.history.slice(0, revision - 1),
    },
    signature,
  };
}

/** Open findings, in their original order. */
export function openFindings(review: Pick<Review, "findings">): readonly ReviewFinding[] {
  return review.findings.filter(({ status }) => status === "open");
}

/** Whole days a finding was or has been open, 0 or more. */
export function ageDays(finding: Pick<ReviewFinding, "openedAt" | "closedAt">, now: Date): number {
  const until = finding.closedAt === null ? now.getTime() : Date.parse(finding.closedAt);
  return Math.max(0, Math.floor((until - Date.parse(finding.openedAt)) / DAY_MS));
}

/** Days overdue (UTC), or 0 through the end of the due day. Null if closed or without a due day. */
export function overdueDays(
  finding: Pick<ReviewFinding, "status" | "due">,
  now: Date,
): number | null {
  if (finding.status !== "open" || finding.due === null) return null;
  return Math.max(0, Math.floor((now.getTime() - Date.parse(`${finding.due}T00:00:00Z`)) / DAY_MS));
}
