// What drills do with kubeadm's certificates. Everything happens on the node: no key leaves it, not even into a copy of ours elsewhere.

import type { Op } from "../../../../core/op.ts";
import { errorOf } from "../../../../core/recorded.ts";
import { joinTexts } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { deadline, sleep, wallNow } from "../../../../util/clock.ts";
import type { Json } from "../../../../util/json.ts";
import type { NodeMachine } from "../../../access/node-access.ts";
import { runScript } from "../../../access/run-script.ts";
import { PKI, PKI_ASIDES, pkiAside } from "../../../layouts/kubeadm/paths.ts";
import { KUBERNETES, PKI_BRING_BACK, PKI_COPY_ASIDE, PKI_DISCARD, PKI_RENEW } from "../../../layouts/kubeadm/pki-scripts.ts";
import { printArgv } from "../../../tools/exec.ts";
import type { ClusterContext, MachineOf } from "../../context.ts";
import { type CertificateFile, readCertificateFiles, servedAt } from "../../look/certificates.ts";
import { expireCertificate } from "./expire.ts";

export type PkiOp = Extract<Op, { op: `pki.${string}` | "wait.served" }>;

/** A few RSA keys on a slow machine, and a question to the API that may have to run into its deadline. */
const RENEW_MS = 180_000;
const COPY_MS = 30_000;
/** An API server looks at its certificate files once a minute when the file system does not tell it. */
const SERVED_MS = 75_000;
const DAY_MS = 86_400_000;
const RENEW = ["kubeadm", "certs", "renew", "all"];

/** Carries out one operation on a node's certificates; gives what was done. */
export async function performPkiOp(op: PkiOp, _context: ClusterContext, machineOf: MachineOf, signal: AbortSignal): Promise<Json> {
  signal.throwIfAborted();
  const machine = machineOf(op.node);
  switch (op.op) {
    case "pki.copyAside": {
      const did = await run(machine, PKI_COPY_ASIDE, pkiAside(op.tag), signal);
      return { node: op.node, path: pkiAside(op.tag), did, certificates: remaining(await readCertificateFiles(machine, signal)) };
    }
    case "pki.renew":
      return renew(machine, signal);
    case "pki.expire":
      return expireCertificate(op, machine, signal);
    case "pki.bringBack": {
      const did = await run(machine, PKI_BRING_BACK, pkiAside(op.tag), signal);
      return { node: op.node, did, certificates: remaining(await readCertificateFiles(machine, signal)) };
    }
    case "pki.discardAside":
      return { node: op.node, did: await run(machine, PKI_DISCARD, pkiAside(op.tag), signal) };
    case "wait.served":
      return waitServed(machine, op.certificates, signal);
  }
}

/** What `performPkiOp` does, in command lines where there are any. */
export function describePkiOp(op: PkiOp, machineOf: MachineOf): string {
  const { via, node } = machineOf(op.node).access;
  const on = via === "" ? "" : `${via} `;
  switch (op.op) {
    case "pki.copyAside":
      return `${on}cp -a ${KUBERNETES}/pki ${KUBERNETES}/*.conf ${printArgv([pkiAside(op.tag)])}`;
    case "pki.renew":
      return `${on}${RENEW.join(" ")}`;
    case "pki.expire":
      return `${on}openssl dgst -sign ${PKI}/ca.key; write ${PKI}/apiserver.crt with the same names and key, serial ${op.serial}, valid until yesterday`;
    case "pki.bringBack":
      return `${on}cp -a ${printArgv([pkiAside(op.tag)])}/. ${KUBERNETES} (only what differs), then rm -rf ${printArgv([pkiAside(op.tag)])}`;
    case "pki.discardAside":
      return `${on}rm -rf ${printArgv([pkiAside(op.tag)])}`;
    case "wait.served":
      return `wait until ${node} presents ${op.certificates.map(({ name, serial }) => `${name} with serial ${serial}`).join(", ")}`;
  }
}

async function renew(machine: NodeMachine, signal: AbortSignal): Promise<Json> {
  const before = await readCertificateFiles(machine, signal);
  const { exitCode, stderr, tookMs } = await machine.access.exec(
    ["sh", "-c", PKI_RENEW, "sh", `${PKI_ASIDES}/.renewal`, ...RENEW],
    { timeoutMs: RENEW_MS },
    signal,
  );
  if (exitCode !== 0) {
    throw errorOf(
      "TOOL_FAILED",
      say`"${RENEW.join(" ")}" on "${machine.name}" ended with exit code ${exitCode}: ${tail(stderr)}`,
      say`without the authority's key (an external authority) kubeadm cannot renew: see kubeadm certs check-expiration`,
    );
  }
  const after = await readCertificateFiles(machine, signal);
  const serials = new Map(before.map(({ file, serial }) => [file, serial]));
  const renewed = after.filter(({ file, serial }) => serials.get(file) !== serial).map(({ name }) => name);
  return { node: machine.name, argv: RENEW, exitCode, tookMs: Math.round(tookMs), renewed, certificates: remaining(after) };
}

async function waitServed(
  machine: NodeMachine,
  certificates: Extract<PkiOp, { op: "wait.served" }>["certificates"],
  signal: AbortSignal,
): Promise<Json> {
  using budget = deadline("certificates being served", SERVED_MS, signal);
  for (;;) {
    const seen = await Promise.all(
      certificates.map(async ({ name, serial }) => ({
        name,
        serial,
        served: (await servedAt(machine, name, budget.signal))?.serial ?? null,
      })),
    );
    const other = seen.filter(({ serial, served }) => serial !== served);
    if (other.length === 0) return { node: machine.name, served: seen.map(({ name, serial }) => ({ name, serial })) };
    signal.throwIfAborted();
    if (budget.signal.aborted) {
      const told = other.map(({ name, serial, served }) =>
        served === null ? say`${name} nothing instead of ${serial}` : say`${name} ${served} instead of ${serial}`,
      );
      throw errorOf(
        "TIMED_OUT",
        say`"${machine.name}" still presents ${joinTexts(told)} after ${`${SERVED_MS / 1000} s`}`,
        say`restart the server that presents it; its certificate is in /etc/kubernetes/pki`,
      );
    }
    await sleep(250, budget.signal).catch(() => undefined);
  }
}

/** Days left for each, authorities included: those end a cluster, and no renewal moves them. */
function remaining(files: readonly CertificateFile[]): Json {
  const now = wallNow().getTime();
  return files.map(({ name, notAfter, serial, authority }) => ({
    name,
    notAfter,
    serial,
    authority,
    daysLeft: Math.floor((Date.parse(notAfter) - now) / DAY_MS),
  }));
}

async function run(machine: NodeMachine, script: string, aside: string, signal: AbortSignal): Promise<string> {
  return runScript(machine, script, [KUBERNETES, aside], { timeoutMs: COPY_MS, what: say`copying certificates` }, signal);
}

function tail(text: string): string {
  return text.trim().split("\n").slice(-3).join("; ").slice(-400);
}
