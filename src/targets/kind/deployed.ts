// The record of what was deployed to a kind cluster.
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Deployed, SealChoice } from "../../core/application/deploy.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { ownField, parseJson } from "../../util/json.ts";
import { kindDir } from "./record.ts";

const FORMAT = 1;

function recordFile(home: string, name: string): string {
  return join(kindDir(home, name), "deployed.json");
}

/** Reads the record. Null if Firedrill has deployed nothing from this home. */
export function readDeployed(home: string, name: string): Deployed | null {
  const file = recordFile(home, name);
  const stored = existsSync(file) ? parseJson(readFileSync(file, "utf8")) : undefined;
  return ownField(stored, "format") === FORMAT ? (ownField(stored, "deployed") as Deployed) : null;
}

export function writeDeployed(home: string, name: string, deployed: Deployed | null): void {
  const file = recordFile(home, name);
  if (deployed === null) return rmSync(file, { force: true });
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  writeFileAtomic(file, `${JSON.stringify({ format: FORMAT, deployed }, null, 2)}\n`);
}

function sealFile(home: string, name: string): string {
  return join(kindDir(home, name), "seal.json");
}

/** Reads the cluster's choice of a seal, which outlasts the record of a deployment that failed. */
export function readSeal(home: string, name: string): SealChoice {
  const file = sealFile(home, name);
  return existsSync(file) ? (parseJson(readFileSync(file, "utf8")) as SealChoice) : undefined;
}

export function writeSeal(home: string, name: string, seal: SealChoice): void {
  if (seal === undefined) return rmSync(sealFile(home, name), { force: true });
  writeFileAtomic(sealFile(home, name), `${JSON.stringify(seal)}\n`);
}
