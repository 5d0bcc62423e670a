// Builds the attestation, an in-toto test-result v0.1 statement. in-toto expects the tested
// artefacts as subjects. We use the evidence files, because a cluster has no digest and cosign
// compares a file's digest with the subjects.

import type { RunRecord } from "../core/records/record.ts";

/** in-toto Statement v1 and the test-result predicate v0.1, as of in-toto/attestation 051624c. */
export const STATEMENT_TYPE = "https://in-toto.io/Statement/v1";
export const PREDICATE_TYPE = "https://in-toto.io/attestation/test-result/v0.1";

export interface Statement {
  readonly _type: typeof STATEMENT_TYPE;
  readonly subject: readonly {
    readonly name: string;
    readonly digest: { readonly sha256: string };
  }[];
  readonly predicateType: typeof PREDICATE_TYPE;
  readonly predicate: {
    /**
     * The specification has no "inconclusive". Anything that did not pass is FAILED, and a test
     * name gives the reason.
     */
    readonly result: "PASSED" | "FAILED";
    readonly configuration: readonly {
      readonly name: string;
      readonly uri?: string;
      readonly digest?: { readonly sha256: string };
    }[];
    readonly passedTests: readonly string[];
    readonly warnedTests: readonly string[];
    readonly failedTests: readonly string[];
  };
}

/** Overall result of a run. */
export function attestedResult(
  record: Pick<RunRecord, "outcome" | "leftBroken">,
): "PASSED" | "FAILED" {
  return record.outcome === "passed" && !record.leftBroken ? "PASSED" : "FAILED";
}

/**
 * Builds a run's statement over the files in its SHA256SUMS. It includes the key ID, so the
 * bundle's key hint can be checked even without the key. Deterministic.
 */
export function runStatement(
  record: RunRecord,
  digests: ReadonlyMap<string, string>,
  keyId: string,
): Statement {
  const met = record.objectives.filter(({ verdict }) => verdict === "met");
  const others = record.objectives.filter(({ verdict }) => verdict !== "met");
  return {
    ...statementHeader(digests),
    predicate: {
      result: attestedResult(record),
      configuration: [
        ...runConfiguration(record),
        { name: "signing-key", digest: { sha256: keyId } },
      ],
      passedTests: met.map(({ spec, promise }) => `${spec.id}: ${promise}`),
      warnedTests: [],
      failedTests: [
        ...(attestedResult(record) === "PASSED"
          ? []
          : [`run: ${record.leftBroken ? `${record.outcome}, and left broken` : record.outcome}`]),
        ...others.map(
          ({ spec, promise, verdict, because }) =>
            `${spec.id}: ${promise} (${verdict}: ${because})`,
        ),
        ...record.assertions
          .filter(({ ok, phase }) => !ok && phase === "after")
          .map(({ title, observed }) => `after: ${title} (${observed})`),
      ],
    },
  };
}

export function statementHeader(
  digests: ReadonlyMap<string, string>,
): Omit<Statement, "predicate"> {
  return {
    _type: STATEMENT_TYPE,
    subject: [...digests].map(([name, sha256]) => ({ name, digest: { sha256 } })),
    predicateType: PREDICATE_TYPE,
  };
}

/**
 * The playbook's bytes, the resolved plan and the cluster. A ResourceDescriptor needs a uri, a
 * digest or content.
 */
function runConfiguration({ run, planDigest }: RunRecord): Statement["predicate"]["configuration"] {
  const { playbook, target } = run;
  return [
    { name: playbook.file.split("/").at(-1) ?? playbook.name, digest: { sha256: playbook.sha256 } },
    ...(planDigest === null ? [] : [{ name: "plan", digest: { sha256: planDigest } }]),
    {
      name: "target",
      uri: `firedrill-target:${target.type}:${encodeURIComponent(target.fingerprint)}`,
    },
  ];
}
