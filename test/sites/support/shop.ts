// The shop of test/bed/sites, seen from outside Firedrill.
import { execFile, execFileSync } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { root, tempCli } from "../../e2e/support/cli.ts";

const run = promisify(execFile);
export const SITES = ["--site", "primary=kind:eu", "--site", "standby=kind:us"];
const CLUSTERS = { primary: "eu", standby: "us" } as const;
export type Site = keyof typeof CLUSTERS;
export type Shop = ReturnType<typeof openShop>;

const IN_DB = "kubectl -n shop exec db-0 --";
const sh = (script: string): readonly string[] => ["sh", "-ec", script];
export const promote = (site: Site): string =>
  `kubectl --context ${site} -n shop exec db-0 -- psql -U postgres -c 'SELECT pg_promote()'`;
export const cutStep = (name: string, from = "both") => ({
  name,
  drill: "site-outage",
  site: "primary",
  with: { from },
});
export const switchStep = (script: string) => ({
  name: "promote",
  drill: "site-switch",
  site: "standby",
  with: { argv: sh(script), within: "40s" },
});
export const FENCE = {
  name: "fence",
  drill: "site-fence",
  site: "primary",
  with: {
    argv: sh(`${IN_DB} sh -c 'touch /data/pg/standby.signal; kill -QUIT 1'`),
    check: sh(`${IN_DB} test -e /data/pg/standby.signal`),
    lift: sh(promote("primary")),
  },
};

export function openShop(folder: string) {
  const own = tempCli();
  // Disposing takes down every target in the home, and these outlive it.
  const dispose = (): PromiseLike<void> => {
    own.env["FIREDRILL_HOME"] = own.home;
    return own[Symbol.asyncDispose]();
  };
  const cli = { ...own, [Symbol.asyncDispose]: dispose };
  cli.env["FIREDRILL_HOME"] = join(folder, "home");
  const docker = (...args: readonly string[]): string =>
    execFileSync("docker", args, { encoding: "utf8" }).trim();
  const address = (site: Site): string =>
    docker(
      "inspect",
      "-f",
      "{{.NetworkSettings.Networks.kind.IPAddress}}",
      `${CLUSTERS[site]}-control-plane`,
    );
  const kubeconfig = (site: Site): string => join(folder, CLUSTERS[site]);
  const kubectl = async (site: Site, ...args: readonly string[]): Promise<string> =>
    (await run("kubectl", ["--kubeconfig", kubeconfig(site), "-n", "shop", ...args])).stdout.trim();
  const sql = (site: Site, text: string) =>
    kubectl(site, "exec", "db-0", "--", "psql", "-XAtq", "-U", "postgres", "app", "-c", text);
  const moveTraffic = join(folder, "move-traffic");
  return {
    cli,
    kubeconfig,
    kubectl,
    sql,
    moveTraffic,
    bed: (command: string) =>
      run("test/bed/sites", [command, folder], { cwd: root, maxBuffer: 2 ** 24 }),
    isCut: (): boolean =>
      docker("exec", "eu-control-plane", "iptables-save", "-t", "mangle").includes("firedrill:"),
    listWriters: async (): Promise<readonly Site[]> => {
      const write = (site: Site) =>
        sql(site, "INSERT INTO orders DEFAULT VALUES").then(
          () => [site],
          () => [],
        );
      return (await Promise.all([write("primary"), write("standby")])).flat();
    },
    /** Fills in a shipped playbook, as the guide asks. */
    fillIn: (text: string, port = 30_080): string =>
      text
        .replace("192.0.2.10", address("primary"))
        .replace("198.51.100.10", address("standby"))
        .replace("203.0.113.53", "127.0.0.1:15353")
        .replaceAll("127.0.0.53", "127.0.0.1:15354")
        .replaceAll("https://shop.example/", `http://shop.example:${port}/`)
        .replace("./move-traffic", moveTraffic)
        .replace("default: people", "default: firedrill")
        .replace("default: 30m", "default: 5m"),
    /** The playbook's file, and the sites' flags. */
    playbook: (method: readonly object[], maxLag = "3s"): readonly string[] => {
      const page = {
        type: "http",
        url: "http://shop.example:30080/",
        resolver: "127.0.0.1:15354",
        every: "250ms",
        deadline: "1s",
      };
      const rows = {
        type: "site-ledger",
        service: "shop/db",
        secret: "shop/db-login",
        database: "app",
        every: "250ms",
        deadline: "2s",
        maxLag,
      };
      const spec = {
        sites: {
          primary: { addresses: [address("primary")] },
          standby: { addresses: [address("standby")] },
        },
        probes: { customers: page, stubborn: { ...page, resolve: "once" }, rows },
        objectives: [
          { id: "back", rto: "5m", probes: ["customers", "rows"] },
          { id: "kept", rpo: "0 writes", probes: ["rows"] },
        ],
        accept: [{ probe: "stubborn", reason: "it never looks the name up again" }],
        baseline: "2s",
        method,
        after: { recoveredFor: "2s", recoverWithin: "20s", soak: "1s" },
      };
      const metadata = { name: "own", title: "own" };
      return [
        cli.file(
          "own.yaml",
          JSON.stringify({ apiVersion: "firedrill.dev/v2", kind: "Playbook", metadata, spec }),
        ),
        ...SITES,
      ];
    },
  };
}
