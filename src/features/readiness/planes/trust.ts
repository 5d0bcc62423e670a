// Compares what the control planes sign with what each of them accepts. During a rotation the keys
// differ, which is harmless as long as every signer is accepted everywhere.

import type { SettingsRole, WantedSetting } from "../../../core/target/process-settings.ts";
import { type Message, say } from "../../../text/say.ts";
import type { Severity } from "../core/records.ts";
import type { RuleFinding, Unchecked } from "../rule.ts";
import { describeDifference, describeGroups, joinMachines } from "./difference.ts";
import type { PlaneProcess } from "./facts.ts";
import { type FlagValues, PROGRAMS, readFlag } from "./processes.ts";

type Flag = readonly [SettingsRole, string];
type Results = readonly (RuleFinding | Unchecked)[];

const TOKEN_KEYS: Flag = ["apiserver", "service-account-key-file"];
const TOKEN_SIGNERS: readonly Flag[] = [
  ["apiserver", "service-account-signing-key-file"],
  ["controller-manager", "service-account-private-key-file"],
];
const CLIENT_CA: Flag = ["apiserver", "client-ca-file"];
const CERTIFICATE_SIGNERS: readonly Flag[] = [
  ["controller-manager", "cluster-signing-cert-file"],
  ["controller-manager", "cluster-signing-kubelet-client-cert-file"],
  ["controller-manager", "cluster-signing-kube-apiserver-client-cert-file"],
];
/** Files of CAs, with the severity if two machines have no CA in common. */
const BUNDLES: readonly (readonly [Flag, Severity])[] = [
  [CLIENT_CA, "high"],
  [["apiserver", "requestheader-client-ca-file"], "high"],
  [["apiserver", "kubelet-certificate-authority"], "medium"],
  [["apiserver", "oidc-ca-file"], "medium"],
  [["apiserver", "etcd-cafile"], "medium"],
  [["controller-manager", "root-ca-file"], "high"],
];
const [ISSUER, AUDIENCES] = ["service-account-issuer", "api-audiences"];

export const TRUST_SETTINGS: readonly WantedSetting[] = [
  ...[TOKEN_KEYS, ...TOKEN_SIGNERS, ...CERTIFICATE_SIGNERS, ...BUNDLES.map(([flag]) => flag)].map(
    ([role, flag]): WantedSetting => ({ role, flag, reading: "keys" }),
  ),
  { role: "apiserver", flag: ISSUER, reading: "value" },
  { role: "apiserver", flag: AUDIENCES, reading: "value" },
];

export function compareTrust(processes: readonly PlaneProcess[]): Results {
  const issuers = readFlag(processes, "apiserver", ISSUER);
  return [
    ...TOKEN_SIGNERS.flatMap((signer) =>
      compareSigners(processes, signer, TOKEN_KEYS, say`service account tokens`),
    ),
    ...CERTIFICATE_SIGNERS.flatMap((signer) =>
      compareSigners(processes, signer, CLIENT_CA, say`client certificates`),
    ),
    ...findRejected(["apiserver", ISSUER], issuers, issuers, say`service account tokens`),
    ...compareAudiences(readFlag(processes, "apiserver", AUDIENCES), issuers),
    ...BUNDLES.flatMap(([flag, severity]): Results => {
      const bundles = readFlag(processes, ...flag);
      if (areEqual(bundles)) return [];
      const keys = toPublicKeys(bundles);
      return keys === null ? [needsOpenssl(flag)] : compareSets(flag, keys, severity);
    }),
  ];
}

function compareSigners(
  processes: readonly PlaneProcess[],
  signer: Flag,
  acceptor: Flag,
  signed: Message,
): Results {
  const [signers, acceptors] = [readFlag(processes, ...signer), readFlag(processes, ...acceptor)];
  if (areEqual(signers) && areEqual(acceptors)) return [];
  const [signing, accepted] = [toPublicKeys(signers), toPublicKeys(acceptors)];
  if (signing === null || accepted === null) return [needsOpenssl(signer)];
  const isSet = ({ values }: FlagValues): boolean => values.length > 0;
  if (signing.some(isSet) && !signing.every(isSet)) return compareSets(signer, signing, "high");
  return findRejected(signer, signing, accepted.filter(isSet), signed);
}

/** A signer uses its first value, and an API server accepts any of its own. */
function findRejected(
  [role, flag]: Flag,
  signers: readonly FlagValues[],
  acceptors: readonly FlagValues[],
  signed: Message,
): readonly RuleFinding[] {
  const evidence = signers.flatMap(({ machine, values: [used] }) => {
    const rejecting = acceptors.filter(
      ({ values }) => used !== undefined && !values.includes(used),
    );
    return rejecting.length === 0
      ? []
      : [say`${signed} from ${machine} are rejected on ${joinMachines(rejecting)}`];
  });
  return evidence.length === 0 ? [] : [{ ...describeDifference(role, flag), evidence }];
}

/** A token carries all audiences of its issuing server, and needs one that the other accepts. */
function compareAudiences(given: readonly FlagValues[], issuers: readonly FlagValues[]): Results {
  if (given.every(({ values }) => values.length === 0)) return [];
  const audiences = given.map(({ machine, values }) => ({
    machine,
    values:
      values.length > 0
        ? values.flatMap((value) => value.split(","))
        : (issuers.find((each) => each.machine === machine)?.values ?? []),
  }));
  return compareSets(["apiserver", AUDIENCES], audiences, "high");
}

/** Sets that differ but overlap are how a rotation looks, so they are only worth knowing. */
function compareSets(
  [role, flag]: Flag,
  sets: readonly FlagValues[],
  severity: Severity,
): readonly RuleFinding[] {
  if (areEqual(sets)) return [];
  const overlap = sets.every((one) =>
    sets.every((other) => one.values.some((value) => other.values.includes(value))),
  );
  return [
    {
      ...describeDifference(role, flag),
      severity: overlap ? "low" : severity,
      evidence: [
        describeGroups(sets.map((each) => ({ machine: each.machine, value: setText(each) }))),
        ...(overlap ? [say`they overlap, as during a rotation`] : []),
      ],
    },
  ];
}

function setText({ values }: FlagValues): string {
  return [...new Set(values)].toSorted().join();
}

function areEqual(sets: readonly FlagValues[]): boolean {
  return new Set(sets.map(setText)).size <= 1;
}

/** Null if a node could not derive one. A CA that was issued again keeps its public key. */
function toPublicKeys(files: readonly FlagValues[]): readonly FlagValues[] | null {
  const keys = files.map(({ machine, values }) => ({
    machine,
    values: values.map((value) => value.split("/")[1] ?? ""),
  }));
  return keys.some(({ values }) => values.includes("")) ? null : keys;
}

function needsOpenssl([role, flag]: Flag): Unchecked {
  return {
    unchecked: say`the keys behind ${`--${flag}`} of ${PROGRAMS[role]} are not the same files everywhere, and comparing them needs openssl on the nodes`,
  };
}
