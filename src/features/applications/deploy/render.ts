// Turns a chart, Kustomize folder or path into manifests without a cluster, so that a mistake costs
// a second.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { DeploySource, SourceType } from "../../../core/application/deploy.ts";
import { say } from "../../../text/say.ts";
import { compareText } from "../../../util/compare.ts";
import { decodeText } from "../../../util/files/decode-text.ts";
import { isFolder } from "../../../util/files/is-folder.ts";
import { formatSize } from "../../../util/size.ts";
import {
  adviseOnChart,
  adviseOnKustomization,
  adviseOnMissing,
  adviseOnSubfolders,
  findChartFlags,
} from "./advice.ts";
import { findChartSecrets, readChartName, runHelm } from "./chart.ts";
import {
  type ClusterQuestions,
  failsAtLookup,
  findClusterQuestions,
  listBuiltInKinds,
} from "./cluster-questions.ts";
import { listAllObjects, type Manifests, readManifestFile, splitDocuments } from "./documents.ts";
import type { SetUpProblem } from "./problems.ts";
import { lastLines, runProgram } from "./programs.ts";
import { createMask, findManifestSecrets } from "./secrets.ts";

const KUSTOMIZATIONS = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
const MAX_BYTES = 16 * 1024 * 1024;
const OFFLINE = { kubeconfig: null, timeoutMs: 120_000 };

/** A source with absolute paths. */
export interface Source extends DeploySource {
  readonly type: SourceType;
  /** Its path as messages and reports show it. */
  readonly label: string;
  readonly namespace: string;
  /** A chart's copy with the team's own images. */
  readonly archive?: Buffer;
}

/** A source with its manifests, its problems, and the secret values to mask. */
export interface Rendered extends Source, Manifests {
  /** A chart's name and version. */
  readonly chart?: string;
  /** On the cluster, such a chart may render other objects than `documents`. */
  readonly asks?: ClusterQuestions;
  readonly secrets: readonly string[];
  readonly isStandIn?: true;
}

/** Makes a source's paths absolute, and detects its type. */
export function resolveSource(source: DeploySource, cwd: string): Source {
  const given = resolve(cwd, source.path);
  const path = ["Chart.yaml", ...KUSTOMIZATIONS].includes(basename(given)) ? dirname(given) : given;
  return {
    ...source,
    path,
    type: detectType(path),
    label: isAddress(source.path) ? source.path : relative(cwd, path) || ".",
    namespace: source.namespace ?? "default",
    values: source.values.map((file) => resolve(cwd, file)),
  };
}

function detectType(path: string): SourceType {
  if (/\.(?:tgz|tar\.gz)$/.test(path) || existsSync(join(path, "Chart.yaml"))) return "chart";
  return KUSTOMIZATIONS.some((name) => existsSync(join(path, name)))
    ? "kustomization"
    : "manifests";
}

function isAddress(path: string): boolean {
  return /^[a-z]+:\/\//.test(path);
}

export interface RenderOptions {
  readonly cwd: string;
  /** Such as "1.34.0"; null if the node image doesn't tell. */
  readonly kubeVersion: string | null;
  /** Earlier sources may bring something that a chart checks for. */
  readonly followsOthers: boolean;
}

/** Renders a source. Mistakes in it are returned as its `problems`. */
export async function renderSource(
  source: Source,
  options: RenderOptions,
  signal: AbortSignal,
): Promise<Rendered> {
  const badPaths = checkPaths(source, options.cwd);
  if (badPaths.length > 0) return { ...source, documents: [], problems: badPaths, secrets: [] };
  if (source.type === "chart") return await renderChart(source, options, signal);
  const manifests =
    source.type === "kustomization"
      ? await renderKustomization(source, signal)
      : readManifests(source, options.cwd);
  const secrets = findManifestSecrets(listAllObjects(manifests.documents));
  const problems =
    source.type === "manifests"
      ? explainWrongPath(source, manifests, options.cwd)
      : manifests.problems;
  const isEmpty = manifests.documents.length + problems.length === 0;
  const empty = {
    what: say`"${source.label}" has no manifests`,
    advice: say`add Kubernetes objects to it, or deploy another path`,
  };
  return { ...source, ...manifests, problems: isEmpty ? [empty] : problems, secrets };
}

/**
 * Reports a path inside a chart, or above the manifests, as one mistake, however many files it
 * holds.
 */
function explainWrongPath(
  { path, label }: Source,
  { documents, problems }: Manifests,
  cwd: string,
): readonly SetUpProblem[] {
  const flags = problems.length > 0 ? findChartFlags(path, cwd) : null;
  if (flags !== null)
    return [
      {
        what: say`"${label}" is only part of a chart`,
        advice: say`deploy the whole chart: ${flags}`,
      },
    ];
  const advice = documents.length === 0 ? adviseOnSubfolders(path, label) : null;
  if (advice === null) return problems;
  return [
    { what: say`"${label}" has no manifests`, details: problems.map(({ what }) => what), advice },
  ];
}

function checkPaths(source: Source, cwd: string): readonly SetUpProblem[] {
  if (isAddress(source.label))
    return [
      {
        what: say`"${source.label}" is an address, but Firedrill only deploys files`,
        advice: say`download it first, with helm pull or curl`,
      },
    ];
  const missing = [source.path, ...source.values]
    .filter((path) => !existsSync(path))
    .map((path) => ({
      what: say`"${relative(cwd, path)}" does not exist`,
      advice:
        path === source.path
          ? adviseOnMissing(source.label)
          : say`check the path, which starts at ${cwd}`,
    }));
  const folder = source.values.find(isFolder);
  if (folder !== undefined)
    return [
      ...missing,
      {
        what: say`"${relative(cwd, folder)}" is a folder, not a values file`,
        advice: say`repeat --values for each file`,
      },
    ];
  const hasChartSettings = source.values.length + source.set.length > 0 || source.release !== null;
  if (missing.length > 0 || source.type === "chart" || !hasChartSettings) return missing;
  return [
    {
      what: say`"${source.label}" is not a chart, so it takes no values or release name`,
      advice: say`give these settings after the chart that they belong to`,
    },
  ];
}

function readManifests({ path, label }: Source, cwd: string): Manifests {
  const files = isFolder(path) ? listManifestFiles(path) : [path];
  const dangling = files.find((file) => !existsSync(file));
  if (dangling !== undefined)
    return failed({
      what: say`"${relative(cwd, dangling)}" is a link to a missing file`,
      advice: say`repair or remove the link`,
    });
  const bytes = files.reduce((sum, file) => sum + statSync(file).size, 0);
  if (bytes > MAX_BYTES)
    return failed({
      what: say`"${label}" has ${formatSize(bytes)} of manifests; the limit is ${formatSize(MAX_BYTES)}`,
      advice: say`deploy its parts one by one`,
    });
  const read = files.map((file): Manifests => {
    const name = relative(cwd, file);
    const decoded = decodeText(readFileSync(file));
    return "text" in decoded
      ? readManifestFile(decoded.text.replace(/^\ufeff/, ""), name)
      : failed({ what: say`"${name}" cannot be read: ${decoded.problem}`, advice: decoded.advice });
  });
  return {
    documents: read.flatMap(({ documents }) => documents),
    problems: read.flatMap(({ problems }) => problems),
  };
}

/**
 * Lists a folder's manifests. Like `kubectl apply -f`, it leaves out subfolders, which often hold
 * other environments.
 */
function listManifestFiles(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => /^[^.].*\.(?:ya?ml|json)$/i.test(name))
    .toSorted(compareText)
    .map((name) => join(folder, name))
    .filter((file) => !isFolder(file));
}

function failed(problem: SetUpProblem): Manifests {
  return { documents: [], problems: [problem] };
}

async function renderKustomization(
  { path, label }: Source,
  signal: AbortSignal,
): Promise<Manifests> {
  const built = await runProgram("kubectl", ["kustomize", path], OFFLINE, signal);
  if (built.ok) return splitDocuments(built.stdout, label);
  return failed({
    what: say`Kustomize can't build "${label}"`,
    details: lastLines(createMask([])(built.stderr)),
    advice: adviseOnKustomization(label, built.stderr),
  });
}

async function renderChart(
  source: Source,
  { kubeVersion, followsOthers }: RenderOptions,
  signal: AbortSignal,
): Promise<Rendered> {
  const valueSecrets = findChartSecrets(source);
  const refuse = (stderr: string): Rendered => ({
    ...source,
    ...failed(describeRenderFailure(source, createMask(valueSecrets)(stderr))),
    secrets: valueSecrets,
  });
  const shown = await runProgram("helm", ["show", "chart", source.path], OFFLINE, signal);
  if (!shown.ok) return refuse(shown.stderr);
  const { name, version } = readChartName(shown.stdout);
  const chart = { ...source, release: source.release ?? name, chart: `${name} ${version}` };
  const verb = [
    "template",
    "--include-crds",
    `--api-versions=${listBuiltInKinds().join(",")}`,
    ...(kubeVersion === null ? [] : [`--kube-version=${kubeVersion}`]),
  ];
  const output = await runHelm(verb, chart, OFFLINE, signal);
  // Only the cluster can answer a chart that asks for its version, an object or an earlier source's API.
  const needsCluster =
    (followsOthers && output.stderr.includes("execution error at")) ||
    (kubeVersion === null && output.stderr.includes("requires kubeVersion")) ||
    (!output.ok && (await failsAtLookup(source.path, output.stderr)));
  if (!output.ok && !needsCluster) return refuse(output.stderr);
  const { documents } = splitDocuments(output.stdout, source.label);
  const secrets = [...valueSecrets, ...findManifestSecrets(listAllObjects(documents))];
  const asks = await findClusterQuestions(source.path);
  return { ...chart, documents, problems: [], secrets, asks };
}

function describeRenderFailure({ label }: Source, stderr: string): SetUpProblem {
  return {
    what: say`chart "${label}" does not render`,
    details: lastLines(stderr).filter((line) => !line.startsWith("Use --debug")),
    advice: adviseOnChart(label, stderr),
  };
}
