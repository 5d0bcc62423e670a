// Handles the certificate operations on a cluster: copy a node's certificates aside, renew or
// expire them, put them back, and wait until they are served. Private keys never leave the node.

import { createError } from "../../../../core/errors.ts";
import { isKeptTag } from "../../../../core/etcd/kept-data.ts";
import { componentName } from "../../../../core/kube/client.ts";
import type { certificateOperations } from "../../../../core/operations/certificates.ts";
import type { Op, OpOf } from "../../../../core/operations/index.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import type { Residue } from "../../../../core/target/target.ts";
import type { NodeMachine } from "../../../../nodes/access/node-access.ts";
import { needsPrograms } from "../../../../nodes/access/node-needs.ts";
import { commandOn } from "../../../../nodes/access/run-script.ts";
import type { Layout } from "../../../../nodes/layouts/layout.ts";
import { pkiAside } from "../../../../nodes/layouts/own-paths.ts";
import { isRunning } from "../../../../nodes/layouts/processes.ts";
import { needsNothing } from "../../../../operations/op-table.ts";
import { joinTexts } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { deadline, sleep, wallNow } from "../../../../util/clock.ts";
import { DAY_MS } from "../../../../util/duration.ts";
import type { Json } from "../../../../util/json.ts";
import type { NodeScan, Places } from "../../context.ts";
import {
  type CertificateFile,
  readCertificateFiles,
  servedCertificate,
} from "../../inspect/certificates.ts";
import {
  byGuardian,
  type Family,
  type Leftovers,
  type NodeLeftovers,
  type OperationNames,
  skipOnNode,
} from "../family.ts";
import { expireCertificate } from "./expire.ts";

/** Without file system events, an API server rereads its certificate files once a minute. */
const SERVED_MS = 75_000;

export function certificateFamily({
  layout,
  machineOf,
  members = [],
}: Places): Family<OperationNames<typeof certificateOperations>> {
  const { copyAside, renew, bringBack, discardAside } = layout.certificates;
  const { authority, apiServer } = layout.paths.keyPairs;
  const daysLeft = async (node: string, signal: AbortSignal): Promise<Json> =>
    expirySummary(await readCertificateFiles(machineOf(node), layout, signal));
  return {
    operations: {
      "pki.copyAside": {
        perform: async (op, signal) => {
          const did = await copyAside.perform(op, machineOf(op.node), signal);
          return {
            node: op.node,
            path: pkiAside(op.tag),
            did,
            certificates: await daysLeft(op.node, signal),
          };
        },
        describe: (op) => copyAside.describe(op, machineOf(op.node)),
        needs: (op) => copyAside.needs(op, machineOf(op.node)),
        undoTimer: byGuardian,
      },
      "pki.renew": {
        perform: (op, signal) => renewAndCompare(op, machineOf(op.node), layout, signal),
        describe: (op) => renew.describe(op, machineOf(op.node)),
        needs: (op) => renew.needs(op, machineOf(op.node)),
        undoTimer: byGuardian,
      },
      "pki.expire": {
        perform: (op, signal) => expireCertificate(op, machineOf(op.node), layout, signal),
        describe: ({ node, serial }) =>
          commandOn(
            machineOf(node),
            `openssl dgst -sign ${authority}.key; write ${apiServer}.crt with the same names and key, serial ${serial}, valid until yesterday`,
          ),
        needs: ({ node }) => [
          needsPrograms(machineOf(node), ["openssl", "base64"], say`sign an expired certificate`),
        ],
        undoTimer: byGuardian,
      },
      "pki.bringBack": {
        perform: async (op, signal) => {
          const did = await bringBack.perform(op, machineOf(op.node), signal);
          return { node: op.node, did, certificates: await daysLeft(op.node, signal) };
        },
        describe: (op) => bringBack.describe(op, machineOf(op.node)),
        needs: (op) => bringBack.needs(op, machineOf(op.node)),
        undoTimer: ({ op, node, tag }) => ({
          calls: [
            { node: machineOf(node).name, what: `${op} ${tag}`, argv: ["bring_back_pki", tag] },
          ],
        }),
      },
      "pki.discardAside": {
        perform: async (op, signal) => ({
          node: op.node,
          did: await discardAside.perform(op, machineOf(op.node), signal),
        }),
        describe: (op) => discardAside.describe(op, machineOf(op.node)),
        needs: (op) => discardAside.needs(op, machineOf(op.node)),
        undoTimer: byGuardian,
      },
      "wait.served": {
        perform: ({ node, certificates }, signal) =>
          waitServed(machineOf(node), { layout, members }, certificates, signal),
        describe: ({ node, certificates }) => {
          const expected = certificates
            .map(({ name, serial }) => `${name} with serial ${serial}`)
            .join(", ");
          return `wait until ${machineOf(node).access.node} presents ${expected}`;
        },
        needs: needsNothing,
        undoTimer: skipOnNode,
      },
    },
    residue: {
      files: ({ nodes, ignored, memberOn }) =>
        nodes.flatMap((node) =>
          node.scan.pkiAsides
            .filter((tag) => !ignored(tag))
            .map((tag) => pkiResidue(node, tag, memberOn)),
        ),
    },
  };
}

async function renewAndCompare(
  op: OpOf<"pki.renew">,
  machine: NodeMachine,
  layout: Layout,
  signal: AbortSignal,
): Promise<Json> {
  const before = await readCertificateFiles(machine, layout, signal);
  const ran = await layout.certificates.renew.perform(op, machine, signal);
  const after = await readCertificateFiles(machine, layout, signal);
  const serials = new Map(before.map(({ file, serial }) => [file, serial]));
  const renewed = after
    .filter(({ file, serial }) => serials.get(file) !== serial)
    .map(({ name }) => name);
  return { node: machine.name, ...ran, renewed, certificates: expirySummary(after) };
}

async function waitServed(
  machine: NodeMachine,
  { layout, members }: Pick<Places, "layout" | "members">,
  certificates: OpOf<"wait.served">["certificates"],
  signal: AbortSignal,
): Promise<Json> {
  using budget = deadline(
    say`waiting for the components to start serving the certificates`,
    SERVED_MS,
    signal,
  );
  for (;;) {
    const seen = await Promise.all(
      certificates.map(async ({ name, serial }) => ({
        name,
        serial,
        served: (await servedCertificate(machine, name, members, budget.signal))?.serial ?? null,
      })),
    );
    const other = seen.filter(({ serial, served }) => serial !== served);
    if (other.length === 0)
      return { node: machine.name, served: seen.map(({ name, serial }) => ({ name, serial })) };
    signal.throwIfAborted();
    if (budget.signal.aborted) {
      const mismatches = other.map(({ name, serial, served }) =>
        served === null
          ? say`no certificate for ${name} (expected serial ${serial})`
          : say`a certificate with serial ${served} for ${name} (expected ${serial})`,
      );
      throw createError(
        "TIMED_OUT",
        say`"${machine.name}" still presents ${joinTexts(mismatches)} after ${`${SERVED_MS / 1000} s`}`,
        layout.certificates.staleAdvice,
      );
    }
    await bestEffort(sleep(250, budget.signal));
  }
}

/**
 * Days left for each certificate, including CAs, whose expiry breaks the cluster and isn't extended
 * by a renewal.
 */
function expirySummary(files: readonly CertificateFile[]): Json {
  const now = wallNow().getTime();
  return files.map(({ name, notAfter, serial, authority }) => ({
    name,
    notAfter,
    serial,
    authority,
    daysLeft: Math.floor((Date.parse(notAfter) - now) / DAY_MS),
  }));
}

function pkiResidue(
  { node, scan }: NodeLeftovers,
  tag: string,
  memberOn: Leftovers["memberOn"],
): Residue {
  return {
    kind: "pki-aside",
    ...recordField(
      "what",
      say`step ${tag} left a copy of node ${node}'s certificates in ${pkiAside(tag)}`,
    ),
    // The keys from before a restore belong to the data that is kept with them.
    ...(isKeptTag(tag)
      ? { fix: [], harmless: true }
      : { fix: [{ op: "pki.bringBack", node, tag }, ...restartOps(node, scan, memberOn(node))] }),
  };
}

/**
 * Restarts a node's running components, which keep the certificates they started with. Stops them
 * all, then starts them in dependency order (see certificate-renewal for why). Held components are
 * skipped.
 */
function restartOps(node: string, scan: NodeScan, name: string): readonly Op[] {
  const etcd = isRunning(scan, "etcd") && !scan.held.includes("etcd");
  const up = (["apiserver", "controller-manager", "scheduler"] as const).filter(
    (role) => isRunning(scan, role) && !scan.held.includes(role),
  );
  const names = up.map((role) => componentName(role, node));
  const member: readonly Op[] = [
    { op: "member.stop", member: name, how: "kill" },
    { op: "member.start", member: name },
  ];
  const ready: Op = { op: "wait.apiReady", components: [componentName("apiserver", node)] };
  return [
    ...names
      .toReversed()
      .map((component): Op => ({ op: "component.stop", component, how: "kill" })),
    ...(etcd ? member : []),
    ...names.map((component): Op => ({ op: "component.start", component })),
    ...(up.includes("apiserver") ? [ready] : []),
  ];
}
