// Credentials that a pod gets for its service account: by web identity (IRSA, MinIO, Ceph), or from the node's agent (EKS Pod Identity).
// Sources: docs.aws.amazon.com/sdkref/latest/guide/feature-assume-role-credentials.html and feature-container-credentials.html
import { readFile } from "node:fs/promises";
import { createError, errorText } from "../../core/errors.ts";
import { webRequest } from "../../system/web-request.ts";
import { say } from "../../text/say.ts";
import { isObject, parseJson } from "../../util/json.ts";
import type { BucketAccess, Env } from "./aws-settings.ts";
import type { Credentials } from "./sign-v4.ts";
import { xmlText } from "./xml.ts";

/** STS sends these with status 400, though the next try may work. */
const TRANSIENT_CODES: ReadonlySet<string | null> = new Set([
  "IDPCommunicationError",
  "Throttling",
  "ThrottlingException",
  "RequestLimitExceeded",
]);

/** Null if the environment configures no identity. Throws BUCKET_UNREACHABLE for a refusal; any other error is transient. */
export async function workloadCredentials(env: Env, access: BucketAccess, signal: AbortSignal): Promise<Credentials | null> {
  const [tokenFile, agent] = [env["AWS_WEB_IDENTITY_TOKEN_FILE"], env["AWS_CONTAINER_CREDENTIALS_FULL_URI"]];
  if (tokenFile) return assumeRoleWithWebIdentity(await readToken(tokenFile), env, access, signal);
  if (!agent) return null;
  const file = env["AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"];
  const authorization = file ? await readToken(file) : env["AWS_CONTAINER_AUTHORIZATION_TOKEN"];
  const response = await webRequest(new URL(agent), { signal, headers: authorization ? { authorization } : {} });
  const answer = parseJson(await response.text());
  const field = (name: string): string | null => (isObject(answer) && typeof answer[name] === "string" ? answer[name] : null);
  return parseCredentials(response, field, "Token");
}

async function assumeRoleWithWebIdentity(
  token: string,
  env: Env,
  { region, endpoint, ca }: BucketAccess,
  signal: AbortSignal,
): Promise<Credentials> {
  const isAmazon = endpoint === null || /\.amazonaws\.com(\.cn)?$/.test(new URL(endpoint).hostname);
  const amazon = `https://sts.${region}.amazonaws.com${region.startsWith("cn-") ? ".cn" : ""}`;
  const role = env["AWS_ROLE_ARN"];
  const body = new URLSearchParams({
    Action: "AssumeRoleWithWebIdentity",
    Version: "2011-06-15",
    RoleSessionName: env["AWS_ROLE_SESSION_NAME"] || "firedrill",
    WebIdentityToken: token,
    ...(role ? { RoleArn: role } : {}),
  }).toString();
  const url = new URL(env["AWS_ENDPOINT_URL_STS"] || (isAmazon ? amazon : endpoint));
  const headers = { "content-type": "application/x-www-form-urlencoded" };
  const response = await webRequest(url, { method: "POST", headers, body, signal, ca: ca ?? undefined });
  const answer = await response.text();
  return parseCredentials(response, (name) => xmlText(answer, name), "SessionToken");
}

function parseCredentials({ status }: Response, field: (name: string) => string | null, tokenField: string): Credentials {
  const [accessKeyId, secretAccessKey] = [field("AccessKeyId"), field("SecretAccessKey")];
  if (accessKeyId !== null && secretAccessKey !== null) return { accessKeyId, secretAccessKey, sessionToken: field(tokenField) };
  const why = field("Code") ?? say`status ${`${status}`}`;
  if (status >= 500 || status === 429 || TRANSIENT_CODES.has(field("Code")))
    throw createError("DOWNLOAD_FAILED", say`the workload identity gets no credentials: ${why}`);
  throw createError(
    "BUCKET_UNREACHABLE",
    say`the workload identity gets no credentials: ${why}`,
    say`check that the role trusts this service account`,
  );
}

async function readToken(file: string): Promise<string> {
  try {
    return (await readFile(file, "utf8")).trim();
  } catch (error) {
    throw createError(
      "BUCKET_UNREACHABLE",
      say`"${file}" cannot be read: ${errorText(error)}`,
      say`mount the service account's token there`,
    );
  }
}
