// The only importer of @kubernetes/client-node, loaded for users with an `auth-provider`, which is how tokens of OpenID Connect came before plugins.
import type { RequestOptions } from "node:https";
import { errorOf } from "../../../core/errors.ts";
import { textAt } from "../../../core/kube/api-signs.ts";
import { say } from "../../../text/say.ts";

/** The Authorization header for such a user, renewed by the library when its token has ended. */
export function authProvider(user: string, provider: Readonly<Record<string, unknown>>): () => Promise<string | null> {
  const name = textAt(provider, "name");
  const opened = open(user, provider);
  opened.catch(() => undefined);
  return async () => {
    const options: RequestOptions = { headers: {} };
    try {
      await (await opened).applyToHTTPSOptions(options);
    } catch {
      // Its message may quote what it was given.
      throw errorOf(
        "KUBE_UNAUTHORIZED",
        say`the token of user "${user}" could not be renewed (auth-provider "${name}")`,
        say`log in again, or use a credential plugin: kubectl has dropped most of these providers`,
      );
    }
    const header = (options.headers as Readonly<Record<string, unknown>>)["Authorization"];
    return typeof header === "string" ? header : null;
  };
}

async function open(user: string, authProvider: unknown) {
  // Named one by one: what is not named is left out of the build, and that is most of it.
  const { KubeConfig } = await import("@kubernetes/client-node");
  const config = new KubeConfig();
  config.loadFromOptions({
    clusters: [{ name: "c", server: "https://localhost", skipTLSVerify: false }],
    users: [{ name: user, authProvider }],
    contexts: [{ name: "x", cluster: "c", user }],
    currentContext: "x",
  });
  return config;
}
