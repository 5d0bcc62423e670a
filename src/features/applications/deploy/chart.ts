// Reads a Helm chart's name and secret values, and runs helm with the chart's values.

import {
  closeSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseDocument } from "yaml";
import type { DeploySource } from "../../../core/application/deploy.ts";
import { savedText } from "../../../util/files/decode-text.ts";
import { ownField } from "../../../util/json.ts";
import { isSecretPath } from "../../../util/secrets/names.ts";
import { type ProgramCall, type ProgramOutput, runProgram } from "./programs.ts";
import { findValueSecrets } from "./secrets.ts";

const OWN_DESCRIPTORS = `/proc/${process.pid}/fd`;

export interface Chart extends DeploySource {
  readonly namespace: string;
  readonly release: string;
  /** An edited copy, which helm gets instead of `path`. */
  readonly archive?: Buffer;
}

/** Reads the output of `helm show chart`. */
export function readChartName(shown: string): { readonly name: string; readonly version: string } {
  const chart: unknown = parseDocument(shown, { schema: "failsafe" }).toJS();
  return { name: String(ownField(chart, "name")), version: String(ownField(chart, "version")) };
}

/** Lists the secret values in a chart's values files and `--helm-set` pairs. */
export function findChartSecrets({ values, set }: DeploySource): readonly string[] {
  const inFiles = values.flatMap((file) => {
    const document = parseDocument(savedText(readFileSync(file)), { schema: "failsafe" });
    // helm reports a broken file by its line number.
    return document.errors.length > 0 ? [] : findValueSecrets(document.toJS({ maxAliasCount: -1 }));
  });
  return [...inFiles, ...splitPairs(set).flatMap((pair) => readSecretPair(pair)?.value ?? [])];
}

/** Runs `helm VERB… RELEASE CHART` with the chart's namespace and values. */
export async function runHelm(
  verb: readonly string[],
  chart: Chart,
  call: ProgramCall,
  signal: AbortSignal,
): Promise<ProgramOutput> {
  const folder = mkdtempSync(join(tmpdir(), "firedrill-values-"));
  const descriptors: number[] = [];
  // A deleted file that is still open goes with this process, even if that is killed.
  const staysOpen = call.tied === true && canShareDescriptors();
  // Any user of the machine can read a program's arguments, so a secret goes through a file.
  const setArgs = splitPairs(chart.set).map((pair, index) => {
    const secret = readSecretPair(pair);
    if (secret === null) return `--set=${pair}`;
    const file = join(folder, String(index));
    writeFileSync(file, secret.value, { mode: 0o600 });
    if (!staysOpen) return `--set-file=${secret.name}=${file}`;
    descriptors.push(openSync(file, "r"));
    return `--set-file=${secret.name}=${OWN_DESCRIPTORS}/${descriptors.at(-1)}`;
  });
  if (staysOpen) rmSync(folder, { recursive: true });
  using copy = chart.archive && writeArchive(chart.archive);
  const args = [
    ...verb,
    `--namespace=${chart.namespace}`,
    // helm reads this flag as a line of CSV.
    ...chart.values.map((file) => `--values="${file.replaceAll('"', '""')}"`),
    ...setArgs,
    "--",
    chart.release,
    copy?.file ?? chart.path,
  ];
  try {
    return await runProgram("helm", args, call, signal);
  } finally {
    for (const descriptor of descriptors) closeSync(descriptor);
    rmSync(folder, { recursive: true, force: true });
  }
}

function writeArchive(archive: Buffer): Disposable & { readonly file: string } {
  const folder = mkdtempSync(join(tmpdir(), "firedrill-chart-"));
  const file = join(folder, "chart.tgz");
  writeFileSync(file, archive);
  return { file, [Symbol.dispose]: () => rmSync(folder, { recursive: true, force: true }) };
}

function canShareDescriptors(): boolean {
  const folder = statSync(OWN_DESCRIPTORS, { throwIfNoEntry: false });
  return folder !== undefined && folder.uid === process.getuid?.();
}

/** Splits `--set` arguments as helm does: at commas, except behind a backslash or inside a list. */
export function splitPairs(set: readonly string[]): readonly string[] {
  return set.flatMap((pairs) => pairs.match(/(?:=\{[^}]*\}|\\.|[^,])+/gs) ?? []);
}

export function readSecretPair(
  pair: string,
): { readonly name: string; readonly value: string } | null {
  const [name = "", ...rest] = pair.split("=");
  const value = rest.join("=");
  // A file can only hold a string.
  const isString = !/^(?:true|false|null|\{.*\}|)$/is.test(value);
  // A chart's schema may require a number for a setting such as tokenTTL.
  const isAmount = /^\d+$/.test(value) && !/(?:password|secret|token|key)$/i.test(name);
  return isString && !isAmount && isSecretPath(name)
    ? { name, value: value.replaceAll(/\\(.)/gs, "$1") }
    : null;
}
