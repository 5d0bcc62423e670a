// Who asks a bucket, and where it is: from the variables and files that every S3 client reads.
// Source: docs.aws.amazon.com/sdkref/latest/guide/settings-reference.html
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { errorOf, errorText } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import type { Credentials } from "./sign-v4.ts";

export type Env = Readonly<Record<string, string | undefined>>;

export interface BucketAccess {
  /** Null: none were found, and the bucket is asked without. */
  readonly credentials: Credentials | null;
  readonly region: string;
  /** Null: Amazon's. */
  readonly endpoint: string | null;
}

type Section = Readonly<Record<string, string>>;

/** Throws BACKUP_UNREACHABLE when the settings cannot be used. */
export function bucketAccess(env: Env): BucketAccess {
  const said = (name: string): string | undefined => (env[name] === "" ? undefined : env[name]);
  const home = said("HOME") ?? "";
  const profile = said("AWS_PROFILE") ?? "default";
  const shared = sectionOf(said("AWS_SHARED_CREDENTIALS_FILE") ?? join(home, ".aws", "credentials"), [profile]);
  const config = sectionOf(said("AWS_CONFIG_FILE") ?? join(home, ".aws", "config"), [`profile ${profile}`, profile]);
  const settings = { ...config, ...shared };
  const [id, secret] = [said("AWS_ACCESS_KEY_ID"), said("AWS_SECRET_ACCESS_KEY")];
  const ofEnv = id === undefined || secret === undefined ? null : credentialsOf(id, secret, said("AWS_SESSION_TOKEN"));
  const endpoint = said("AWS_ENDPOINT_URL_S3") ?? said("AWS_ENDPOINT_URL") ?? settings["endpoint_url"] ?? null;
  if (endpoint !== null && !/^https?:\/\/[^/]/.test(endpoint)) {
    throw errorOf(
      "BACKUP_UNREACHABLE",
      say`"${endpoint}" is not the address of an S3 server`,
      say`set AWS_ENDPOINT_URL to one that begins with https://`,
    );
  }
  return {
    credentials: ofEnv ?? credentialsIn(settings, profile),
    region: said("AWS_REGION") ?? said("AWS_DEFAULT_REGION") ?? settings["region"] ?? "us-east-1",
    endpoint,
  };
}

function credentialsOf(accessKeyId: string, secretAccessKey: string, sessionToken: string | undefined): Credentials {
  return { accessKeyId, secretAccessKey, sessionToken: sessionToken ?? null };
}

function credentialsIn(settings: Section, profile: string): Credentials | null {
  const { aws_access_key_id: id, aws_secret_access_key: secret, aws_session_token: token } = settings;
  if (id !== undefined && secret !== undefined) return credentialsOf(id, secret, token);
  const other = Object.keys(settings).find((name) => /^(sso_|credential_process$|role_arn$|web_identity)/.test(name));
  if (other === undefined) return null;
  const command = `eval "$(aws configure export-credentials --profile ${profile} --format env)"`;
  throw errorOf(
    "BACKUP_UNREACHABLE",
    say`the AWS profile "${profile}" gets its credentials by ${other}, which Firedrill does not do`,
    say`put them into the environment first: ${command}`,
  );
}

/** The first of these sections in an INI file; empty without the file. */
function sectionOf(file: string, names: readonly string[]): Section {
  const sections = new Map<string, Record<string, string>>();
  let current: Record<string, string> = {};
  for (const line of linesOf(file)) {
    const title = /^\[\s*(.+?)\s*\]/.exec(line)?.[1];
    if (title !== undefined) {
      current = {};
      sections.set(title.replace(/\s+/g, " "), current);
    }
    const [, name, value] = /^([A-Za-z_][\w-]*)\s*=\s*(.*?)\s*$/.exec(line) ?? [];
    if (name !== undefined && value !== undefined) current[name.toLowerCase()] = value;
  }
  return names.map((name) => sections.get(name)).find((section) => section !== undefined) ?? {};
}

function linesOf(file: string): readonly string[] {
  try {
    return readFileSync(file, "utf8")
      .replace(/^\uFEFF/, "")
      .split(/\r?\n/);
  } catch (error) {
    if (error instanceof Error && "code" in error && (error.code === "ENOENT" || error.code === "ENOTDIR")) return [];
    const unread = say`the AWS settings "${file}" cannot be read: ${errorText(error)}`;
    throw errorOf("BACKUP_UNREACHABLE", unread, say`run Firedrill as a user that may read it`, error);
  }
}
