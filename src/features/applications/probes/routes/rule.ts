// One rule of an Ingress or HTTPRoute, and the paths that it matches.
import type { Port } from "../../../../core/application/ports.ts";
import type { Pod, Service } from "../../../../core/kube/objects.ts";
import type { Message } from "../../../../text/say.ts";

/** A Service of a controller, through which users enter. */
export interface Controller {
  readonly workload: string;
  readonly service: Service;
  readonly pods: readonly Pod[];
}

/** A port of a controller at which users' requests enter, and the scheme that it speaks. */
export interface ControllerPort {
  readonly controller: Controller;
  readonly port: Port;
  readonly scheme: "http" | "https";
}

/** A host and path that a route sends to its backends, in one form for Ingresses and HTTPRoutes. */
export interface Rule {
  /** "Ingress shop/web" */
  readonly route: string;
  /** The likeliest comes first. Empty if no controller was found. */
  readonly controllerPorts: readonly ControllerPort[];
  /** The reason that no request can test it. */
  readonly objection?: Message | undefined;
  readonly hasRateLimit: boolean;
  /** May start with "*.". Undefined matches every host. */
  readonly host: string | undefined;
  /** Empty for a default backend. */
  readonly path: string;
  readonly match: "exact" | "prefix" | "regex";
  /** The prefix that the backend gets in place of the matched one. */
  readonly rewrite?: string | undefined;
  readonly headers?: Readonly<Record<string, string>>;
  readonly query?: Readonly<Record<string, string>>;
  /** `service` is "shop/web". */
  readonly backends: readonly {
    readonly service: string;
    readonly port: number | string | undefined;
  }[];
}

/** Groups the rules that lead to a Service, such as "shop/web", by their route. */
export function groupRulesTo(
  service: string,
  rules: readonly Rule[],
): ReadonlyMap<string, readonly Rule[]> {
  const leading = rules.filter(({ backends }) => backends.some((each) => each.service === service));
  return Map.groupBy(leading, ({ route }) => route);
}

export function matchesPath({ path, match }: Rule, page: string): boolean {
  const [asked = ""] = page.split("?");
  if (match === "exact") return asked === path;
  if (match === "prefix") return `${asked}/`.startsWith(path.replace(/\/?$/, "/"));
  try {
    return new RegExp(`^(?:${path.replace("(?i)", "")})`).test(asked);
  } catch {
    // Controllers know syntax that JavaScript doesn't. Such a route is reported as not tested.
    return false;
  }
}

export function matchesHost(pattern: string | undefined, host: string | undefined): boolean {
  if (pattern === undefined || pattern === host) return true;
  return pattern.startsWith("*.") && host?.endsWith(pattern.slice(1)) === true;
}

/** A short path for the rule. For a regular expression it is a guess, which may not match. */
export function findFrontPath({ path, match }: Rule): string {
  if (match !== "regex") return path === "" ? "/" : path;
  return path
    .replaceAll(/\(\?[!=i][^()]*\)/g, "")
    .replaceAll(/\((?:\?:)?([^()|]*)[^()]*\)/g, "$1")
    .replaceAll(/(?:\[[^\]]*\]|\\[dw]|\.)\*/g, "")
    .replaceAll(/\[[^\]]*\]\+?|\\[dw]\+?|\.\+/g, (set) => (set.includes("a-z") ? "a" : "1"))
    .replaceAll(/[$*?\\^]/g, "")
    .replace(/^\/?/, "/");
}

/** The paths under which users may reach a page of the backend. */
export function listPublicPaths(rule: Rule, page: string): readonly string[] {
  const inner = rule.rewrite?.replace(/\/$/, "");
  if (inner === undefined || !page.startsWith(`${inner}/`)) return [page];
  return [page, findFrontPath(rule).replace(/\/$/, "") + page.slice(inner.length)];
}
