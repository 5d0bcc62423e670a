// Two-person rule for dangerous drills: one person approves a plan with an SSH key, and another
// runs it with theirs.
import type { Text } from "../../text/say.ts";

/** The signed payload. Times are ISO 8601 in UTC. */
export interface ApprovedPlan {
  /** Digest of the plan. */
  readonly plan: string;
  readonly playbook: string;
  /** The cluster's fingerprint. */
  readonly cluster: string;
  /**
   * The cluster as shown to the approver, such as "cluster:prod (production)".
   */
  readonly target?: string | undefined;
  readonly notBefore: string;
  readonly notAfter: string;
  /** Random, so that an approval can be used only once. */
  readonly nonce: string;
}

/**
 * Metadata in a plan file. The digest doesn't cover it, so an approval signs `target` and the run
 * checks that.
 */
export interface PlanOrigin {
  readonly target: string;
  readonly plannedBy: string;
  readonly plannedAt: string;
}

/**
 * Names a target with its environment. Approvals sign this string, so its format must never change.
 */
export function approvalTarget({
  type,
  name,
  environment,
}: Readonly<Record<"type" | "name" | "environment", string>>): string {
  return `${type}:${name} (${environment})`;
}

/** A person listed in the allowed signers file. */
export interface KnownSigner {
  readonly name: string;
  /** Fingerprint of the SSH key: "SHA256:…". */
  readonly key: string;
  /** As `ssh-keygen -Y sign` writes it. */
  readonly signature: string;
}

/** The reason that a signature is rejected, and the fix, in one sentence. */
export interface SignatureProblem {
  readonly problem: Text;
}

/** A submitted approval and its signers. */
export interface Approval {
  readonly approved: ApprovedPlan;
  readonly approver: KnownSigner | SignatureProblem;
  readonly operator: KnownSigner | SignatureProblem;
}

/** An approval that was accepted. */
export interface UsedApproval {
  readonly approved: ApprovedPlan;
  readonly approver: KnownSigner;
  readonly operator: KnownSigner;
}

/** Whether the signers share a name or a key, and so don't count as two people. */
export function isOnePerson(
  approver: Pick<KnownSigner, "name" | "key">,
  operator: Pick<KnownSigner, "name" | "key">,
): boolean {
  return approver.name === operator.name || approver.key === operator.key;
}

/** The approvers configured in a cluster's profile. */
export interface Approvers {
  /** An allowed signers file, as ssh-keygen reads it. */
  readonly allowedSigners: string;
  /** Revoked keys, as public keys or a revocation list. */
  readonly revokedKeys: string | null;
}

/** A period in which no fault may be injected. */
export interface FreezeWindow {
  readonly from: Date;
  readonly until: Date;
  readonly reason: string;
}

/** Returns the freeze windows that overlap a time span. Throws USAGE for an unreadable calendar. */
export type FreezeWindows = (from: Date, until: Date) => readonly FreezeWindow[];

/**
 * Components of an exercise's digest, which let a single run prove that the approval covered it.
 */
export interface ExerciseDigests {
  readonly content: string;
  /** For each drill: its playbook, parameters, seed and cluster. */
  readonly rules: readonly string[];
}

/** A run's reference to its exercise. Drills are numbered from 1. */
export interface PartOfExercise extends ExerciseDigests {
  readonly id: string;
  readonly drill: number;
}
