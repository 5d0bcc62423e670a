// Joins two targets into one, under the stricter rules of the two.
import { readFileSync } from "node:fs";
import { createError } from "../../../core/errors.ts";
import { joinClauses, recordField } from "../../../core/records/recorded.ts";
import { SITES_TYPE } from "../../../core/sites/sites.ts";
import { ENVIRONMENTS } from "../../../core/target/environment.ts";
import type { Precautions } from "../../../core/target/precautions.ts";
import { CAPABILITIES, type Capability, type Target } from "../../../core/target/target.ts";
import { WITHOUT_CLUSTER } from "../../../targets/standalone/without-cluster.ts";
import { joinTexts } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { compareText } from "../../../util/compare.ts";
import { sha256 } from "../../../util/digest.ts";
import { resourceStack } from "../../../util/resource-stack.ts";
import { openSwitchAccess } from "./switch-access.ts";

type Sites = ReadonlyMap<string, Target>;

export async function openSites(
  home: string,
  name: string,
  openers: readonly { readonly site: string; readonly open: () => Promise<Target> }[],
  openAccess: typeof openSwitchAccess = openSwitchAccess,
): Promise<Target> {
  await using opening = resourceStack();
  const targets = new Map<string, Target>();
  for (const { site, open } of openers) targets.set(site, opening.use(await open()));
  const all = [...targets.values()];
  if (new Set(all.map(({ fingerprint }) => fingerprint)).size < all.length)
    throw createError(
      "GUARD_REFUSED",
      say`both sites are the same cluster: ${name}`,
      say`choose two different clusters; Firedrill treats clusters that share a certificate authority as the same cluster`,
    );
  const approvers = findApprovers(all);
  const access = opening.use(await openAccess(home, targets));
  const fromAll = async <T>(
    read: (target: Target, site: string) => Promise<readonly T[]>,
  ): Promise<readonly T[]> =>
    (await Promise.all([...targets].map(([site, target]) => read(target, site)))).flat();
  const noSite = (): never => {
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`it names no site`,
      say`add a "site" field that names the site to use`,
    );
  };
  return {
    ...WITHOUT_CLUSTER,
    type: SITES_TYPE,
    name,
    environment:
      ENVIRONMENTS.findLast((each) => all.some(({ environment }) => environment === each)) ??
      "production",
    identity: joinIdentities(targets),
    fingerprint: sha256(
      [...targets].map(([site, { fingerprint }]) => `${site}=${fingerprint}`).join(),
    ),
    throwAway: false,
    sites: { targets, contexts: access.contexts, forSwitch: access.forSwitch },
    ...(approvers && { approvers }),
    ...(all.some(({ precautions }) => precautions) && { precautions: claimBoth(targets) }),
    ...(all.some(({ freeze }) => freeze) && {
      freeze: (from: Date, until: Date) => all.flatMap(({ freeze }) => freeze?.(from, until) ?? []),
    }),
    webhooks: [
      ...new Map(
        all.flatMap(({ webhooks = [] }) => webhooks).map((each) => [JSON.stringify(each), each]),
      ).values(),
    ],
    credentialEnds: () => fromAll(async ({ credentialEnds }) => (await credentialEnds?.()) ?? []),
    capabilities: new Set(["sites"]),
    lacks: new Map(
      (Object.keys(CAPABILITIES) as Capability[]).map((each) => [each, say`it names no site`]),
    ),
    facts: async (signal) => {
      const found = await fromAll(async (target, site) => [
        { site, ...(await target.facts(signal)) },
      ]);
      const versions = found.flatMap((each) =>
        Object.entries(each.versions).map(
          ([what, value]) => [`${what} (${each.site})`, value] as const,
        ),
      );
      const [pauseImage] = found.flatMap((each) => each.pauseImage ?? []);
      return {
        versions: Object.fromEntries(versions),
        constants: {},
        sources: {},
        limits: [],
        ...(pauseImage !== undefined && { pauseImage }),
      };
    },
    perform: noSite,
    describe: ({ op }) => op,
    needs: async () => [],
    armUndoTimer: noSite,
    disarmUndoTimer: async (id, signal) =>
      (await fromAll(async (target) => [await target.disarmUndoTimer(id, signal)])).every(Boolean),
    undoTimers: (signal) => fromAll((target) => target.undoTimers(signal)),
    // Only a sweep of its own site can carry out a repair.
    residue: (ignoreTags, signal) =>
      fromAll(async (target, site) =>
        (await target.residue(ignoreTags, signal)).map((left) => {
          const sweep =
            left.fix.length === 0
              ? []
              : [say`run: firedrill recover --target ${`${target.type}:${target.name}`} --sweep`];
          return {
            ...left,
            fix: [],
            ...recordField(
              "what",
              joinClauses(say`${site}: ${left.message ?? left.what}`, ...sweep),
            ),
          };
        }),
      ),
    snapshotDir: "",
    [Symbol.asyncDispose]: opening.keep(),
  };
}

/** One approval has to satisfy both profiles. */
function findApprovers(all: readonly Target[]): Target["approvers"] {
  const lists = all.flatMap(({ environment, approvers }) =>
    environment === "production" ? (approvers ?? []) : [],
  );
  const read = (file: string | null): string | null => {
    try {
      return file && readFileSync(file, "utf8");
    } catch {
      // An unreadable file equals only itself. The approval check reports it.
      return file;
    }
  };
  if (
    new Set(
      lists.map(({ allowedSigners, revokedKeys }) =>
        [allowedSigners, revokedKeys].map(read).join("\0"),
      ),
    ).size < 2
  )
    return lists[0];
  throw createError(
    "GUARD_REFUSED",
    say`the two sites have different approvers`,
    say`give both profiles the same allowed signers and revoked keys`,
  );
}

function joinIdentities(targets: Sites): Target["identity"] {
  const known = [...targets].flatMap(([site, { identity }]) =>
    identity === null ? [] : [{ site, ...identity }],
  );
  const details = known.map(({ site, message, detail }) => say`${site}: ${message ?? detail}`);
  return known.length === 0
    ? null
    : { ok: known.every(({ ok }) => ok), ...recordField("detail", joinTexts(details, ";")) };
}

/** In the order of their fingerprints, so that of two runners with swapped names one gets both. */
function claimBoth(targets: Sites): Precautions {
  return {
    claim: async (claimant, signal) => {
      await using held = resourceStack();
      const details: Text[] = [];
      for (const [site, { precautions }] of [...targets].toSorted(([, a], [, b]) =>
        compareText(a.fingerprint, b.fingerprint),
      )) {
        if (precautions === undefined) continue;
        const { message, detail } = held.use(await precautions.claim(claimant, signal));
        details.push(say`${site}: ${message ?? detail}`);
      }
      return {
        ...recordField("detail", joinTexts(details, ";")),
        [Symbol.asyncDispose]: held.keep(),
      };
    },
    // The guards ask each site.
    findings: async () => ({ clocks: [], underWay: [], healers: [], notAsked: [] }),
  };
}
