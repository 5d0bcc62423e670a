import { expect, test } from "vitest";
import { memoryTarget } from "../../../../test/support/memory-target.ts";
import { loggingPrecautions } from "../../../../test/support/watched-run.ts";
import type { Target } from "../../../core/target/target.ts";
import { say } from "../../../text/say.ts";
import { openSites } from "./open.ts";

const { signal } = new AbortController();
const noAccess = (async () => ({ [Symbol.dispose]: () => undefined })) as unknown as Parameters<
  typeof openSites
>[3];

function join(a: Partial<Target>, b: Partial<Target>): Promise<Target> {
  const openers = Object.entries({ a, b }).map(([site, own]) => ({
    site,
    open: async () => ({ ...memoryTarget(), fingerprint: site, ...own }),
  }));
  return openSites("", "both", openers, noAccess);
}

const approvedBy = (allowedSigners: string) =>
  ({ environment: "production", approvers: { allowedSigners, revokedKeys: null } }) as const;

test.each<[Partial<Target>, Partial<Target>, string]>([
  [{}, { fingerprint: "a" }, "the same cluster"],
  [approvedBy("ours"), approvedBy("theirs"), "different approvers"],
])("%j and %j are refused", async (a, b, why) => {
  await expect(join(a, b)).rejects.toThrow(why);
});

test.each(["a", "b"])("the stricter rules of site %s hold for both", async (site) => {
  const lax = { environment: "staging", identity: { ok: true, detail: "" } } as const;
  const strict: Partial<Target> = {
    ...approvedBy("ours"),
    identity: { ok: false, detail: "" },
    freeze: (from, until) => [{ from, until, reason: "sale" }],
    credentialEnds: async () => [{ what: say`the token`, at: new Date(0), mayBeRenewed: false }],
    residue: async () => [{ kind: "rule", what: "a rule", fix: [] }],
  };
  const both = await (site === "a" ? join(strict, lax) : join(lax, strict));
  expect(both).toMatchObject({ ...approvedBy("ours"), identity: { ok: false }, throwAway: false });
  expect(both.freeze?.(new Date(0), new Date(1))).toHaveLength(1);
  expect(await both.credentialEnds?.()).toHaveLength(1);
  expect(await both.residue([], signal)).toMatchObject([{ what: `${site}: a rule` }]);
});

test("a run that can't claim both sites keeps neither", async () => {
  const log: string[] = [];
  const precautions = loggingPrecautions(log);
  const taken = { ...precautions, claim: () => Promise.reject(new Error("in use")) };
  const both = await join({ fingerprint: "z", precautions: taken }, { precautions });
  await expect(
    both.precautions?.claim({ run: "r", operator: "ann", takeOver: false }, signal),
  ).rejects.toThrow("in use");
  expect(log).toEqual(["taken", "given back"]);
});
