// Reads the secrets that a team's own requests have sent, so that a log which quotes them can be
// masked. They stay in memory.

import { openForwarder } from "../../clients/kube/port-forward.ts";
import { listRequestSources } from "../../core/application/request-fields.ts";
import type { KubeClient, KubeConnection } from "../../core/kube/client.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import { buildRequest, readSource, type Sources } from "../request/build.ts";
import { requestSettings } from "../request/fields.ts";
import { openLink } from "./link.ts";
import { AGENT_PORT, type AgentPod } from "./protocol.ts";

/** A shorter cookie is a setting such as "en-US", and masking it would garble the log. */
const MIN_SESSION_LENGTH = 8;

/** Reads the values of the variables and Secrets that these placed probes send. */
export async function readSentSecrets(
  probes: readonly ProbeSpec[],
  sources: Sources,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const calls = probes
    .map(({ params }) => requestSettings(params))
    .flatMap(({ team, ...own }) => [own, ...(team?.login ? [team.login.settings] : [])]);
  const distinct = new Map(
    calls.flatMap(listRequestSources).map((each) => [JSON.stringify(each), each]),
  );
  const values = await Promise.all(
    distinct.values().map((each) => readSource(each, sources, signal)),
  );
  const basic = await Promise.all(
    calls
      .filter(({ basicAuth }) => basicAuth !== undefined)
      .map(({ url, basicAuth }) => buildRequest({ url, basicAuth }, sources, signal)),
  );
  return [
    ...values.flatMap(listEncodings),
    ...basic.map(({ headers }) => headers["authorization"]?.replace("Basic ", "") ?? ""),
  ];
}

/** A value as it is, and as a form sends it. */
export function listEncodings(value: string): readonly string[] {
  return [value, new URLSearchParams([["", value]]).toString().slice(1)];
}

/** Asks the pods of these placed probes for the cookies and tokens that their logins got. */
export async function readSessionSecrets(
  probes: readonly ProbeSpec[],
  kube: KubeClient,
  connection: KubeConnection,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const pods = new Set(
    probes
      .filter(({ params }) => requestSettings(params).team?.login !== undefined)
      .flatMap(({ params }) => (params["pod"] as AgentPod | undefined) ?? []),
  );
  const all: string[] = [];
  for (const { namespace, name, token } of pods) {
    using forwarder = openForwarder(connection, kube);
    using link = openLink(
      (within) => forwarder.dialPod(namespace, name, AGENT_PORT, within),
      token,
    );
    const { secrets = [] } = await link.ask({ op: "secrets" }, signal);
    all.push(...secrets.filter(({ length }) => length >= MIN_SESSION_LENGTH));
  }
  return all;
}
