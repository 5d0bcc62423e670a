// Installs one chart or set of manifests through the real helm or kubectl.
import type { KubeClient } from "../../../core/kube/client.ts";
import type { KubeMeta } from "../../../core/kube/objects.ts";
import { kubeErrorStatus } from "../../../core/kube/status.ts";
import { isWebhookUnreachable } from "../../../core/kube/webhook-errors.ts";
import { say } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import { pollAtLeastOnce } from "../../../util/poll.ts";
import { runHelm } from "./chart.ts";
import {
  isDefinition,
  listAllObjects,
  type ManifestDocument,
  type ManifestObject,
  splitDocuments,
} from "./documents.ts";
import { describeUndefinedKind } from "./missing/kinds.ts";
import { blameOldRelease, type SetUpProblem, setUpError } from "./problems.ts";
import { lastLines, type ProgramOutput, runProgram } from "./programs.ts";
import type { Rendered } from "./render.ts";
import type { Mask } from "./secrets.ts";

/** Only a program that hangs reaches this: a stuck hook is noticed from its pod. */
const INSTALL_MS = 30 * 60_000;
const CALL_MS = 120_000;
export const IN_PROGRESS = /another operation .* is in progress/;
const PATIENCE_MS = 60_000;
const RETRY_PAUSE_MS = 2000;

export interface InstallContext {
  readonly kube: KubeClient;
  readonly kubeconfig: string;
  readonly mask: Mask;
  readonly isOldRelease?: boolean;
  /** helm's own error says only that a hook failed, and not why. */
  readonly explainHook?: (stderr: string) => Promise<SetUpProblem | undefined>;
}

/** Returns the objects that it installed. Throws DEPLOY_FAILED if the cluster rejects one. */
export async function installSource(
  source: Rendered,
  context: InstallContext,
  signal: AbortSignal,
): Promise<readonly ManifestObject[]> {
  const attempt = async (call: () => Promise<ProgramOutput>): Promise<string> => {
    const output = await retryIfEarly(call, signal);
    if (output.ok) return output.stdout;
    const hook = source.type === "chart" ? await context.explainHook?.(output.stderr) : undefined;
    const problems = hook ? [hook] : explainRejection(source, context.mask(output.stderr));
    throw setUpError(
      "DEPLOY_FAILED",
      context.isOldRelease ? problems.map(blameOldRelease) : problems,
    );
  };
  const { kubeconfig } = context;
  if (source.type !== "chart") {
    await createNamespaces(source, context.kube, signal);
    for (const { args, input } of planApply(source))
      await attempt(() =>
        runProgram("kubectl", args, { kubeconfig, input, timeoutMs: CALL_MS }, signal),
      );
    return listAllObjects(source.documents);
  }
  const chart = { ...source, release: source.release ?? "" };
  const call = { kubeconfig, timeoutMs: INSTALL_MS };
  const install = ["upgrade", "--install", "--create-namespace", `--timeout=${INSTALL_MS}ms`];
  // On a kept cluster, helm would otherwise give it the values of the newer release.
  if (context.isOldRelease) install.push("--reset-values");
  const named = [`--namespace=${chart.namespace}`, "--", chart.release];
  await attempt(async () => {
    const output = await runHelm(install, chart, call, signal);
    // The next try would be an upgrade, which skips the hooks of an installation.
    if (!output.ok && isTooEarly(output.stderr) && output.stdout.includes("Installing it now"))
      await runProgram("helm", ["uninstall", "--no-hooks", ...named], call, signal);
    return output;
  });
  // With a cluster to look at, a chart may render other objects than it did without.
  const get = ["get", "manifest", ...named];
  const manifest = await attempt(() => runProgram("helm", get, call, signal));
  return listAllObjects(splitDocuments(manifest, source.label).documents);
}

/** Creates the source's missing namespaces. Applying an existing one would drop its labels. */
export async function createNamespaces(
  { documents, namespace }: Rendered,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<void> {
  const used = listAllObjects(documents).flatMap(({ metadata }) => metadata.namespace ?? []);
  for (const name of new Set([namespace, ...used])) await createNamespace({ name }, kube, signal);
}

/**
 * Creates the namespaces that a chart brings, as that chart's own. Stand-ins need them first, and
 * helm refuses a namespace that it doesn't own.
 */
export async function reserveNamespaces(
  chart: Rendered,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<void> {
  const labels = { "app.kubernetes.io/managed-by": "Helm" };
  const annotations = {
    "meta.helm.sh/release-name": chart.release ?? "",
    "meta.helm.sh/release-namespace": chart.namespace,
  };
  for (const { kind, metadata } of listAllObjects(chart.documents))
    if (kind === "Namespace")
      await createNamespace({ name: metadata.name, labels, annotations }, kube, signal);
}

async function createNamespace(
  metadata: KubeMeta,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<void> {
  await kube.create("namespaces", { metadata }, {}, signal).catch((error: unknown) => {
    // kubectl reports a name that the cluster rejects, with the object that uses it.
    if (![409, 422].includes(kubeErrorStatus(error)?.code ?? 0)) throw error;
  });
}

interface KubectlCall {
  readonly args: readonly string[];
  readonly input: string;
}

/**
 * Lists the kubectl calls that apply a source. Definitions and namespaces go first, so that the
 * order of files doesn't matter.
 */
export function planApply({ documents, namespace }: Rendered): readonly KubectlCall[] {
  const objects = listAllObjects(documents);
  const definitions = toList(objects.filter(isDefinition));
  const namespaces = toList(objects.filter(({ kind }) => kind === "Namespace"));
  const others = documents.filter((document) => !document.objects.every(isDefinition));
  const isElsewhere = (document: ManifestDocument): boolean =>
    document.objects.some(({ metadata }) => (metadata.namespace ?? namespace) !== namespace);
  // Client-side apply can't store a definition of more than 256 KiB.
  const onServer = ["apply", "--server-side", "--force-conflicts", "-f", "-"];
  return [
    // Their labels decide on sidecars and pod security, so they must be set before any pod exists.
    { args: ["apply", "-f", "-"], input: namespaces },
    { args: onServer, input: definitions },
    { args: ["wait", "--for=condition=Established", "-f", "-"], input: definitions },
    // kubectl refuses objects that name another namespace than its flag.
    { args: ["apply", "-f", "-"], input: joinDocuments(others.filter(isElsewhere)) },
    {
      args: ["apply", `--namespace=${namespace}`, "-f", "-"],
      input: joinDocuments(others.filter((document) => !isElsewhere(document))),
    },
  ].filter(({ input }) => input !== "");
}

/** Wraps objects in a Kubernetes List, as JSON. Empty if there are none. */
export function toList(items: readonly object[]): string {
  return items.length === 0 ? "" : JSON.stringify({ apiVersion: "v1", kind: "List", items });
}

function joinDocuments(documents: readonly ManifestDocument[]): string {
  return documents.map(({ text }) => `---\n${text}\n`).join("");
}

/** Repeats a call for up to a minute while a webhook or a definition is not ready for it. */
export async function retryIfEarly(
  call: () => Promise<ProgramOutput>,
  signal: AbortSignal,
): Promise<ProgramOutput> {
  const untilMs = monoMs() + PATIENCE_MS;
  return pollAtLeastOnce(
    async () => {
      const output = await call();
      return output.ok || !isTooEarly(output.stderr) || monoMs() > untilMs ? output : undefined;
    },
    { everyMs: RETRY_PAUSE_MS, signal },
  );
}

function explainRejection(
  { label, type, namespace, release }: Rendered,
  stderr: string,
): readonly SetUpProblem[] {
  const unknown = new Set(
    [...stderr.matchAll(/no matches for kind "(\w+)" in version "([\w./-]+)"/g)].map(
      ([, kind, version]) => `${kind} (${version})`,
    ),
  );
  const inChart = say`deploy its CustomResourceDefinition first, or move that to the chart's folder crds/; helm does not wait for one in templates/`;
  if (unknown.size > 0)
    return [...unknown].map((kind) => ({
      ...describeUndefinedKind(label, kind),
      ...(type === "chart" && { advice: inChart }),
    }));
  return [
    {
      what: say`"${label}" could not be installed`,
      details: lastLines(stderr),
      advice: IN_PROGRESS.test(stderr)
        ? say`if that operation was interrupted, end it with: ${`helm rollback --no-hooks --namespace ${namespace} ${release}`}`
        : say`fix the object that the message names`,
    },
  ];
}

/**
 * Whether a failure passes by itself. A webhook's Service answers a few seconds after its pod is
 * ready, and `kubectl wait` fails on a definition that has no status yet.
 */
function isTooEarly(stderr: string): boolean {
  return isWebhookUnreachable(stderr) || stderr.includes(".status.conditions accessor error");
}
