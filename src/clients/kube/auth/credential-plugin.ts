// Credential plugins (`exec` of a kubeconfig's user) by the contract of client.authentication.k8s.io: what to get credentials for comes in
// KUBERNETES_EXEC_INFO, the credentials come on standard output. They are renewed before they end, beside the calls, so that no shot waits for it.

import { errorOf, FiredrillError } from "../../../core/errors.ts";
import { runTool, type ToolResult } from "../../../system/exec.ts";
import { type Message, say, type Text } from "../../../text/say.ts";
import { monoMs, wallNow } from "../../../util/clock.ts";
import { isObject, parseJson, stableStringify } from "../../../util/json.ts";
import { redact } from "../../../util/redact.ts";

export interface PluginConfig {
  readonly user: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly apiVersion: string;
  /** What the kubeconfig says to do when it is missing. */
  readonly installHint: string | null;
  /** `provideClusterInfo`: what it is told of the cluster. */
  readonly cluster: Readonly<Record<string, unknown>> | null;
}

export interface PluginCredential {
  readonly token: string | null;
  /** PEM; both or none. */
  readonly cert: string | null;
  readonly key: string | null;
  /** By the wall clock; null: until it is refused. */
  readonly expiresMs: number | null;
}

export interface CredentialPlugin {
  /** What holds now. Runs the plugin when there is nothing that does. */
  readonly credential: () => Promise<PluginCredential>;
  /** A server did not take what holds now: the plugin runs again when it is next asked for, but seldom. */
  readonly refused: () => void;
}

/** Times of getting new credentials, ms. */
export interface RenewalTimes {
  /** Files are read and plugins run for new ones no more often than this: a plugin may ask a person, or cost money. */
  readonly pauseMs: number;
  /** Longest a plugin may take. A browser may have to be answered the first time. */
  readonly pluginMs: number;
}

export const RENEWAL: RenewalTimes = { pauseMs: 10_000, pluginMs: 60_000 };
/** Renewed this long before the end, or in the last fifth of a short life. */
const AHEAD_MS = 60_000;

const NEVER = new AbortController().signal;
/** One for each way of calling one, as client-go has it: every probe has a client of its own, and a plugin is a heavy program. */
const plugins = new Map<string, CredentialPlugin>();

/** The plugin of this configuration; the same one for the same configuration. */
export function credentialPlugin(config: PluginConfig, times: RenewalTimes): CredentialPlugin {
  const key = stableStringify([config, times]);
  const known = plugins.get(key);
  if (known !== undefined) return known;
  const plugin = openPlugin(config, times);
  plugins.set(key, plugin);
  return plugin;
}

function openPlugin(config: PluginConfig, { pauseMs, pluginMs }: RenewalTimes): CredentialPlugin {
  let held: { readonly credential: PluginCredential; readonly renewAtMs: number } | null = null;
  let running: Promise<PluginCredential> | null = null;
  let failure: { readonly error: unknown; readonly atMs: number } | null = null;
  let startedMs = Number.NEGATIVE_INFINITY;
  const renew = async (): Promise<PluginCredential> => {
    if (running !== null) return running;
    startedMs = monoMs();
    running = runPlugin(config, pluginMs);
    try {
      const credential = await running;
      const [now, end] = [wallNow().getTime(), credential.expiresMs ?? Number.POSITIVE_INFINITY];
      held = { credential, renewAtMs: end - Math.min(AHEAD_MS, Math.max(0, end - now) / 5) };
      failure = null;
      return credential;
    } catch (error) {
      failure = { error, atMs: monoMs() };
      throw error;
    } finally {
      running = null;
    }
  };
  return {
    credential: async () => {
      const now = wallNow().getTime();
      const hasRested = monoMs() - startedMs > pauseMs;
      // By a clock that is wrong, new ones may have ended, too: the server decides.
      if (held !== null && (now < (held.credential.expiresMs ?? Number.POSITIVE_INFINITY) || (!hasRested && failure === null))) {
        if (now >= held.renewAtMs && hasRested) renew().catch(() => undefined);
        return held.credential;
      }
      if (running === null && failure !== null && monoMs() - failure.atMs < pauseMs) throw failure.error;
      return renew();
    },
    refused: () => {
      if (running === null && monoMs() - startedMs > pauseMs) held = null;
    },
  };
}

async function runPlugin(config: PluginConfig, limitMs: number): Promise<PluginCredential> {
  const { apiVersion, cluster, command } = config;
  const spec = { interactive: false, ...(cluster === null ? {} : { cluster }) };
  const env = { ...config.env, KUBERNETES_EXEC_INFO: JSON.stringify({ kind: "ExecCredential", apiVersion, spec }) };
  let result: ToolResult;
  try {
    result = await runTool(command, config.args, { env, timeoutMs: limitMs, allowFailure: true }, NEVER);
  } catch (error) {
    if (!(error instanceof FiredrillError)) throw error;
    if (error.code === "TOOL_MISSING")
      throw failed(config, say`is not on this machine`, config.installHint ?? say`install it, or put it on PATH`);
    // Its arguments are in the error's sentence, and may be secret.
    if (error.code !== "TIMED_OUT") throw failed(config, say`could not be started`, say`see that it is a program that you may run`);
    throw failed(
      config,
      say`did not end within ${`${limitMs / 1000} s`}`,
      say`run \`kubectl get nodes\` in a terminal first: it may want you to log in`,
    );
  }
  if (result.exitCode !== 0) throw failed(config, say`failed: ${complaintOf(result, config)}`);
  const answer = parseJson(result.stdout);
  const status = isObject(answer) ? answer["status"] : undefined;
  const [token, cert, key] = ["token", "clientCertificateData", "clientKeyData"].map((name) => textIn(status, name));
  // What it printed may be the credential itself, and is never quoted.
  if (token === null && (cert === null || key === null)) throw failed(config, say`failed: ${say`it printed no credential`}`);
  const expires = Date.parse(textIn(status, "expirationTimestamp") ?? "");
  return { token: token ?? null, cert: cert ?? null, key: key ?? null, expiresMs: Number.isNaN(expires) ? null : expires };
}

function failed(
  { command, user }: PluginConfig,
  why: Message,
  cure: Text = say`run \`kubectl get nodes\`, which calls it in the same way`,
): FiredrillError {
  return errorOf("KUBE_UNAUTHORIZED", say`credential plugin "${command}" of user "${user}" ${why}`, cure);
}

/** The first line it said, or the last of a program that shows its stack; without what its environment was given. */
function complaintOf({ stderrTail, exitCode }: ToolResult, { env }: PluginConfig): Text {
  const lines = stderrTail.split("\n").filter((line) => line.trim() !== "");
  const line = lines[0]?.startsWith("Traceback") === true ? lines.at(-1) : lines[0];
  if (line === undefined) return say`exit code ${String(exitCode)}`;
  const secrets = Object.values(env).filter((value) => value.length >= 8);
  return redact(secrets.reduce((text, secret) => text.replaceAll(secret, "[redacted]"), line.trim())).slice(0, 200);
}

function textIn(value: unknown, name: string): string | null {
  const found = isObject(value) ? value[name] : undefined;
  return typeof found === "string" && found !== "" ? found : null;
}
