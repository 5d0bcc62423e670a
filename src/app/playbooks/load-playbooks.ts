// Reads, parses and validates the playbooks that a command names.

import { createError, errorText } from "../../core/errors.ts";
import type { Plan } from "../../core/plan.ts";
import type { Playbook, Problem, Registry } from "../../core/playbook.ts";
import { displayName, storedKey } from "../../core/playbook-names.ts";
import type { NeededSuite } from "../../core/records/invocation.ts";
import type { Target } from "../../core/target/target.ts";
import { featurePlaybookLoaders } from "../../features/joined/playbook-loaders.ts";
import type { Finding } from "../../playbook/problem.ts";
import type { PlaybookTexts } from "../../playbook/read.ts";
import type { Suite } from "../../playbook/suite.ts";
import { say, type Text } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { packageFile, SHIPPED_PREFIX } from "../../util/files/package-files.ts";
import { findSecrets } from "../../util/secrets/find.ts";
import { addSecrets } from "../../util/secrets/known.ts";
import { emit, type Io } from "../io.ts";
import { loadRegistry } from "../registry.ts";
import { listSecrets } from "./list-secrets.ts";
import type { AddRequest } from "./playbook-loader.ts";

/** Folder of the bundled playbooks. */
export const SHIPPED_PLAYBOOKS: string = packageFile("playbooks");

/**
 * Reads the given playbooks, including bundled ones by name. Prints which one is used if a name is
 * ambiguous.
 */
export async function readNamedPlaybooks(
  io: Io,
  names: readonly string[],
  set: Values = {},
  saved?: Pick<Plan, "playbook">,
  run?: AddRequest["run"],
): Promise<PlaybookTexts> {
  const { readPlaybooks } = await import("../../playbook/read.ts");
  const places = { cwd: io.cwd, stdin: io.stdin, shipped: SHIPPED_PLAYBOOKS, set };
  const readShipped = (name: string): Promise<PlaybookTexts> =>
    readPlaybooks([`${SHIPPED_PREFIX}${name}`], places, io.interrupted);
  let current = await readPlaybooks(names, places, io.interrupted);
  const namedCount = current.files.length;
  for (const { add } of featurePlaybookLoaders)
    current = (await add?.(current, { io, set, readShipped, run })) ?? current;
  if (saved !== undefined && current.files.length > namedCount)
    throw createError(
      "USAGE",
      say`the plan covers one playbook, but this command adds another`,
      say`run it without --plan, on a disposable cluster`,
    );
  for (const note of current.notes) emit(io, { type: "note", text: note });
  return current;
}

export interface LoadedPlaybook extends Playbook {
  /** The file whose `spec.target` it runs on, if that is not its own. */
  readonly targetFrom?: string;
  /** The outermost suite that gave it a target or settings. */
  readonly neededSuite?: NeededSuite;
  /** Re-parses the playbook with additional parameter values; null if they make it invalid. */
  readonly withValues?: (values: Readonly<Record<string, string>>) => Promise<Playbook | null>;
}

type Values = Readonly<Record<string, string>>;
type Checked = { readonly file: string } & (
  | { readonly playbook: LoadedPlaybook; readonly place: (finding: Finding) => Problem }
  | { readonly problems: readonly Problem[] }
);

/**
 * Parses the playbook texts. Each `set` value applies to every playbook with that parameter, and is
 * an error only if none has it.
 */
export async function parseAll(
  io: Io,
  {
    files,
    variantKeys = [],
    suites = [],
    laterKeys = [],
  }: Pick<PlaybookTexts, "files"> & Partial<PlaybookTexts>,
  registry: Registry,
  set: Values,
): Promise<readonly Checked[]> {
  const [{ parsePlaybook, SET_FILE }, { withFiles, withDeployPaths }, fromSuites] =
    await Promise.all([
      import("../../playbook/parse.ts"),
      import("./playbook-files.ts"),
      import("../../playbook/suite-settings.ts"),
    ]);
  const checked: Checked[] = [];
  const unused = Object.fromEntries(
    Object.entries(set).filter(([key]) => !variantKeys.includes(key)),
  );
  // Among several playbooks, one of the user's may have its own parameter "variant".
  const offered = files.length > 1 ? set : unused;
  const suiteTargets = new Map<Suite, Playbook["target"]>();
  for (const suite of new Set(files.flatMap((each) => each.suite ?? []))) {
    const problems: Problem[] = [];
    suiteTargets.set(
      suite,
      withDeployPaths(suite, io.cwd, (each) => problems.push(suite.place(each))),
    );
    if (problems.length > 0) checked.push({ file: suite.file, problems });
  }
  for (const { file, text, sha256, preset, suite, settings } of files) {
    const needed = suites.find((each) => each === suite || settings?.includes(each));
    const added = {
      sha256,
      ...(needed && { neededSuite: { file: needed.file, set } }),
      ...(suite && { target: suiteTargets.get(suite) ?? null }),
    };
    const ownSet = /^\s+appService:/m.test(text) ? moveAppService(offered) : offered;
    const parse = (values = {}): ReturnType<typeof withFiles> =>
      withFiles(
        parsePlaybook(text, file, registry, {
          set: { ...ownSet, ...values },
          preset,
          shared: fromSuites.listSharedValues(settings),
          isShared: files.length > 1,
        }),
        io.cwd,
        io.interrupted,
      );
    const withValues: LoadedPlaybook["withValues"] = async (values) => {
      const again = await parse(values);
      return "problems" in again
        ? null
        : { ...fromSuites.withWorkloads(again.playbook, settings), ...added };
    };
    const parsed = await parse();
    // Problems quote the playbook's lines.
    addSecrets("playbook" in parsed ? listSecrets(parsed.playbook) : findSecrets([text, set]));
    checked.push(
      "problems" in parsed
        ? { file, ...parsed }
        : {
            file,
            place: parsed.place,
            playbook: {
              ...fromSuites.withWorkloads(parsed.playbook, settings),
              ...added,
              withValues,
            },
          },
    );
  }
  const playbooks = checked.flatMap((each) => ("playbook" in each ? [each.playbook] : []));
  noteSameNames(io, playbooks);
  if (playbooks.length === 0 || playbooks.length < files.length) return checked;
  for (const suite of new Set(files.flatMap(({ settings = [] }) => settings))) {
    const own = playbooks.filter((_, index) => files[index]?.settings?.includes(suite));
    const problems = fromSuites.findUnusedSettings(suite, own, laterKeys);
    if (problems.length > 0) checked.push({ file: suite.file, problems });
  }
  const known = new Set(playbooks.flatMap(({ parameters }) => Object.keys(parameters)));
  const qualified = new Map<string, string>(
    playbooks.flatMap((playbook) =>
      Object.keys(playbook.parameters).map(
        (each) => [`${playbook.name}.${each}`, `${displayName(playbook)}.${each}`] as const,
      ),
    ),
  );
  const at = {
    file: SET_FILE,
    line: 1,
    column: 1,
    endColumn: 1,
    code: "unknown-parameter",
  } as const;
  const problems = Object.keys(unused)
    .filter((name) => !known.has(name) && !qualified.has(storedKey(name)))
    .map((name) => ({
      ...at,
      message: `no parameter "${name}" in any of the playbooks`,
      hint: `they have: ${[...(name.includes(".") ? qualified.values() : known)].join(", ") || "none"}`,
    }));
  return problems.length === 0 ? checked : [...checked, { file: SET_FILE, problems }];
}

/**
 * In the DNS playbooks, the already released `service` parameter is the DNS Service. That name has
 * no namespace, so a suite's `service=shop/web` must mean the application's Service.
 */
function moveAppService(set: Values): Values {
  const { service = "", ...others } = set;
  return service.includes("/") || service === "none" ? { appService: service, ...others } : set;
}

/**
 * Reads and validates the given playbooks. If there are problems, prints them all and returns null.
 */
export async function loadPlaybooks(
  io: Io,
  named: readonly string[] | PlaybookTexts,
  registry: Registry,
  set: Values,
  json: boolean,
): Promise<readonly LoadedPlaybook[] | null> {
  const read = "files" in named ? named : await readNamedPlaybooks(io, named, set);
  const checked = await parseAll(io, read, registry, set);
  const problems = [
    ...read.problems,
    ...checked.flatMap((each) => ("problems" in each ? each.problems : [])),
  ];
  if (problems.length === 0)
    return checked.flatMap((each) => ("playbook" in each ? [each.playbook] : []));
  emit(io, { type: "problems", problems, sources: read.sources, json });
  return null;
}

/** The playbook with its `find` parameters looked up on the target. */
export async function fitToTarget(
  playbook: LoadedPlaybook,
  target: Target,
  notify: (text: Text) => void,
  signal: AbortSignal,
): Promise<Playbook> {
  if (playbook.lookups === undefined) return playbook;
  const [
    { findGuessedPods, lookUp },
    { measurableLimits },
    { gentlePace },
    { supplyDefaults },
    { delayHolds, delayLimits, readElectionDelayMs },
    registry,
  ] = await Promise.all([
    import("../../runner/plan/look-up.ts"),
    import("../../runner/guards/measurable.ts"),
    import("../../runner/plan/pace.ts"),
    import("../../runner/plan/supply.ts"),
    import("../../runner/plan/election.ts"),
    loadRegistry(),
  ]);
  // The guards that follow report API problems and record the attempt in the ledger.
  const keepDefaults = (error: unknown): Readonly<Record<string, string>> => {
    notify(say`could not look up parameters, so their defaults apply: ${errorText(error)}`);
    return {};
  };
  const { kube } = target;
  const delayMs = (kube && (await orUnknown(readElectionDelayMs(playbook, kube, signal)))) ?? 0;
  const found = {
    ...(kube && (await lookUp(playbook.lookups, kube, signal).catch(keepDefaults))),
    ...delayLimits(playbook, delayMs),
  };
  const supplied = await supplyDefaults(playbook, registry, target, signal);
  const limits = measurableLimits(supplied, gentlePace(supplied, registry, target).playbook);
  // These are meant to be found, so they need no notice.
  const expected: Record<string, string> = {};
  for (const loader of featurePlaybookLoaders)
    Object.assign(expected, await loader.lookUp?.(playbook, target, signal).catch(keepDefaults));
  const values = { ...found, ...expected, ...limits };
  const fitted = Object.keys(values).length === 0 ? null : await playbook.withValues?.(values);
  if (fitted == null) return { ...delayHolds(playbook, delayMs), ...findGuessedPods(playbook, {}) };
  const pairs = Object.entries(found).map(([name, value]) => `${name}=${value}`);
  if (pairs.length > 0)
    notify(
      say`using parameter values found on the cluster: ${pairs.join(" ")}; override them with --set`,
    );
  for (const [name, limit] of Object.entries(limits)) {
    const written = String(playbook.parameters[name]?.value);
    notify(
      say`raised the limit ${name} from ${written} to ${limit}, because this cluster is probed at a reduced rate; to keep the original limit, set "gentle" to false in the playbook`,
    );
  }
  return { ...delayHolds(fitted, delayMs), ...findGuessedPods(playbook, found) };
}

/**
 * Warns about duplicate names, because the ledger, index and trends identify a playbook by name
 * alone.
 */
function noteSameNames(io: Io, playbooks: readonly Playbook[]): void {
  for (const [name, same] of Map.groupBy(playbooks, (playbook) => playbook.name)) {
    const distinct = [...new Set(same.map(({ file }) => file))];
    if (distinct.length === 1) continue;
    const files = distinct.join(" and ");
    emit(io, {
      type: "note",
      text: `${files} have the same name "${name}", so reports count them as one playbook; change metadata.name`,
    });
  }
}
