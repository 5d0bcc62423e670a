// One verdict for every kind of backup: five questions, each answered yes, no, or could not check.
// A yes requires a "yes" finding.
import { z } from "zod";
import type { EarlierRehearsal } from "../../../core/drill.ts";
import { say, type Text } from "../../../text/say.ts";
import { judgeAge } from "./age.ts";
import { contentShape, judgeContents } from "./contents.ts";
import {
  type BackupFinding,
  type BackupInspection,
  finding,
  findingShape,
  inspectionShape,
  QUESTIONS,
  type Question,
} from "./inspection.ts";
import { rebuildShape } from "./rebuild.ts";

const answerShape = z.object({
  question: z.enum(QUESTIONS),
  answer: z.enum(["yes", "no", "unknown"]),
  /** The run can pass although this could not be checked. */
  isOptional: z.boolean(),
  /** Most severe first. */
  findings: z.array(findingShape),
});
export type BackupAnswer = z.output<typeof answerShape>;

const shape = inspectionShape
  .pick({ kind: true, source: true, dataAt: true, isolation: true })
  .extend({
    /** Rehearsals of one subject are compared with each other. */
    subject: z.string(),
    ageMs: z.number().nullable(),
    limitMs: z.number().nullable(),
    answers: z.array(answerShape),
    contents: z.array(contentShape),
    /** The run that `earlier` in `contents` comes from. */
    comparedWith: z.string().nullable(),
    /** Absent unless a cluster was to be rebuilt from it. */
    rebuild: rebuildShape.optional(),
  });
export type BackupVerdict = z.output<typeof shape>;

export interface BackupDemands {
  readonly subject: string;
  readonly maxAgeMs: number | null;
  readonly ignore: readonly string[];
  /** The user specified a kit, so "could not check" no longer passes the last question. */
  readonly hasKit: boolean;
  readonly earlier: EarlierRehearsal | null;
}

const SEVERITY_ORDER: readonly BackupFinding["answer"][] = ["no", "unknown", "warning", "yes"];

export function judgeBackup(
  inspection: BackupInspection,
  { subject, maxAgeMs, ignore, hasKit, earlier }: BackupDemands,
): BackupVerdict {
  const { kind, source, dataAt, isolation } = inspection;
  const { ageMs, limitMs, findings: ofAge } = judgeAge(inspection, maxAgeMs);
  const contents = judgeContents(inspection.amounts, earlier?.verdict.contents ?? [], [
    ...ignore,
    ...(inspection.uncounted ?? []),
  ]);
  const inspected = inspection.findings.map((each): BackupFinding => {
    const name = each.isReadOnly ? "read-only" : each.part;
    return name !== undefined && ignore.includes(name) ? { ...each, answer: "warning" } : each;
  });
  const all = [...inspected, ...ofAge, ...contents.findings];
  const answers = QUESTIONS.map((question): BackupAnswer => {
    const own = all.filter((each) => each.question === question);
    const isShown = own.some(({ answer }) => answer !== "warning");
    const findings = [...own, ...(isShown ? [] : [uncheckedFinding(question, kind)])].toSorted(
      (a, b) => SEVERITY_ORDER.indexOf(a.answer) - SEVERITY_ORDER.indexOf(b.answer),
    );
    const gravest = findings[0]?.answer;
    const isOptional =
      (question === "opens" && !hasKit) || (question === "recent" && limitMs === null);
    return {
      question,
      answer: gravest === "no" || gravest === "unknown" ? gravest : "yes",
      isOptional,
      findings,
    };
  });
  return {
    kind,
    subject,
    source,
    dataAt,
    ageMs,
    limitMs,
    isolation,
    answers,
    contents: [...contents.rows],
    comparedWith: earlier?.run ?? null,
  };
}

function uncheckedFinding(question: Question, kind: BackupInspection["kind"]): BackupFinding {
  if (question !== "opens")
    return finding(
      question,
      "unknown",
      say`the backup rehearsal found no evidence to answer this question`,
    );
  const advice: Text | null =
    kind === "etcd" || kind === "k3s" ? say`pass your recovery kit with --kit` : null;
  return finding(
    question,
    "unknown",
    say`your recovery keys and credentials were not checked`,
    advice,
  );
}

/**
 * The answers that keep a run from passing: every no, or else every required question that could
 * not be checked.
 */
export function blockingAnswers({ answers }: BackupVerdict): readonly BackupAnswer[] {
  const refuted = answers.filter(({ answer }) => answer === "no");
  return refuted.length > 0
    ? refuted
    : answers.filter(({ answer, isOptional }) => answer === "unknown" && !isOptional);
}

/** Parses a stored verdict. Null for any other value. */
export function readVerdict(value: unknown): BackupVerdict | null {
  return shape.safeParse(value).data ?? null;
}

declare module "../../../core/records/event.ts" {
  interface CheckedEffect {
    /** Rehearsals only. */
    readonly backup?: BackupVerdict;
  }
}

declare module "../../../core/drill.ts" {
  interface EarlierRehearsal {
    readonly verdict: BackupVerdict;
  }
  interface Proof {
    /** For a rehearsal, the verdict that determines `proved` and `failed`. */
    readonly backup?: BackupVerdict;
  }
}
