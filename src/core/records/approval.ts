// Two people for what is dangerous: one approves a plan with an SSH key, another one runs it with theirs.
import type { Text } from "../../text/say.ts";

/** What is signed. Times are ISO 8601 in UTC. */
export interface ApprovedPlan {
  /** Digest of the plan. */
  readonly plan: string;
  readonly playbook: string;
  /** The cluster's fingerprint. */
  readonly cluster: string;
  /** The cluster as the approver was shown it, such as "cluster:prod (production)". Absent up to 0.2. */
  readonly target?: string | undefined;
  readonly notBefore: string;
  readonly notAfter: string;
  /** Random: an approval counts once. */
  readonly nonce: string;
}

/** What a plan's file says beside the plan. Its digest covers none of it, so an approval signs `target`, and the run checks that. */
export interface PlanOrigin {
  readonly target: string;
  readonly plannedBy: string;
  readonly plannedAt: string;
}

/** Approvals sign these words: they never change. */
export function approvalTarget({ type, name, environment }: Readonly<Record<"type" | "name" | "environment", string>>): string {
  return `${type}:${name} (${environment})`;
}

/** Somebody whom the allowed signers file names. */
export interface KnownSigner {
  readonly name: string;
  /** Fingerprint of the SSH key: "SHA256:…". */
  readonly key: string;
  /** As `ssh-keygen -Y sign` writes it. */
  readonly signature: string;
}

/** Why a signature does not count, and what to do, in one sentence. */
export interface SignatureProblem {
  readonly problem: Text;
}

/** An approval as it was given, and whose signatures it has. */
export interface Approval {
  readonly approved: ApprovedPlan;
  readonly approver: KnownSigner | SignatureProblem;
  readonly operator: KnownSigner | SignatureProblem;
}

/** One that counted. */
export interface UsedApproval {
  readonly approved: ApprovedPlan;
  readonly approver: KnownSigner;
  readonly operator: KnownSigner;
}

/** One person under two names, or with two keys, is not two people. */
export function isOnePerson(approver: Pick<KnownSigner, "name" | "key">, operator: Pick<KnownSigner, "name" | "key">): boolean {
  return approver.name === operator.name || approver.key === operator.key;
}

/** Who may approve, as a cluster's profile says. */
export interface Approvers {
  /** An allowed signers file, as ssh-keygen reads it. */
  readonly allowedSigners: string;
  /** Keys that no longer count: public keys, or a revocation list. */
  readonly revokedKeys: string | null;
}

/** A time in which nothing may be broken. */
export interface FreezeWindow {
  readonly from: Date;
  readonly until: Date;
  readonly reason: string;
}

/** The freeze windows that touch a span of time. Throws USAGE for a calendar that cannot be read. */
export type FreezeWindows = (from: Date, until: Date) => readonly FreezeWindow[];
