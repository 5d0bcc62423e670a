// Adds the playbooks that run only on request to a command: application/upgrade for
// `--upgrade-from`, application/rollback for `--set rollback=true`, and application/store-crash,
// which kills the databases' pods, for `--set killStores=true`.

import { emit } from "../../../app/io.ts";
import type { AddRequest } from "../../../app/playbooks/playbook-loader.ts";
import { loadRegistry } from "../../../app/registry.ts";
import { createError } from "../../../core/errors.ts";
import type { Playbook } from "../../../core/playbook.ts";
import { parsePlaybook } from "../../../playbook/parse.ts";
import type { PlaybookText, PlaybookTexts } from "../../../playbook/read.ts";
import { listSharedValues } from "../../../playbook/suite-settings.ts";
import { say } from "../../../text/say.ts";
import { isRollback, isUpgrade, missingOldRelease, namesOldRelease } from "./release-playbooks.ts";

const ON_REQUEST = /\bplaybooks\/(application\/(?:upgrade|rollback|store-crash))\.yaml$/;
const KILL_STORES = "killStores";
const ROLLBACK = "rollback";

/** Adds the playbooks that flags and --set ask for, and drops those that nothing asked for. */
export async function addPlaybooks(
  given: PlaybookTexts,
  request: AddRequest,
): Promise<PlaybookTexts> {
  const named = await allowLaterKeys(given, request);
  if (request.run === undefined) return await addStoreCrash(named, request);
  const unasked = await listUnasked(named, request);
  const asked = { ...named, files: named.files.filter((each) => !unasked.includes(each)) };
  const read = await addStoreCrash(await addUpgrade(asked, request), request);
  for (const { file, sha256 } of unasked)
    if (!read.files.some((each) => each.sha256 === sha256))
      emit(request.io, { type: "note", text: `skipped, runs only on request: ${file}` });
  return read;
}

/** Lets a suite hold the upgrade's settings, also for the commands that have no old release. */
async function allowLaterKeys(read: PlaybookTexts, request: AddRequest): Promise<PlaybookTexts> {
  if (read.suites.every(({ set }) => Object.keys(set).length === 0)) return read;
  const upgrade = await request.readShipped("application/upgrade");
  const [playbook] = await parseValid(upgrade, { ...request, set: {} });
  return { ...read, laterKeys: [...Object.keys(playbook?.parameters ?? {}), KILL_STORES] };
}

/** Lists the playbooks that run only on request, but came in with the whole shipped folder. */
async function listUnasked(
  { files, named }: PlaybookTexts,
  { readShipped }: AddRequest,
): Promise<readonly PlaybookText[]> {
  const unasked: PlaybookText[] = [];
  for (const each of files) {
    const name = named?.has(each.file) === false ? ON_REQUEST.exec(each.file)?.[1] : undefined;
    if (name !== undefined && (await readShipped(name)).files[0]?.sha256 === each.sha256)
      unasked.push(each);
  }
  return unasked.length < files.length ? unasked : [];
}

/** Adds application/upgrade if there is an old release, and application/rollback on request. */
async function addUpgrade(named: PlaybookTexts, request: AddRequest): Promise<PlaybookTexts> {
  const { run, set, readShipped } = request;
  const hasFlag = run?.deploy?.upgradeFrom !== undefined;
  // This spares all other commands a second parse.
  if (
    !hasFlag &&
    !(ROLLBACK in set) &&
    !named.files.some(({ text, suite }) => suite !== undefined || text.includes("upgradeFrom"))
  )
    return named;
  const own = await parseValid(named, request);
  if (!hasFlag && (run?.isNamed === true || !own.some(namesOldRelease))) {
    const isOurs =
      own.length === named.files.length && !own.some(({ parameters }) => ROLLBACK in parameters);
    if (isOurs && set[ROLLBACK] === "true") throw missingOldRelease("--set rollback=true");
    return isOurs && set[ROLLBACK] === "false" ? consumeKey(named, ROLLBACK) : named;
  }
  const read = own.some(isUpgrade)
    ? named
    : insert(named, await readShipped("application/upgrade"), 0);
  const wantsRollback = (await parseValid(read, request)).some(
    (each) => isUpgrade(each) && each.parameters[ROLLBACK]?.value === true,
  );
  return wantsRollback && !own.some(isRollback)
    ? insert(read, await readShipped("application/rollback"), 1)
    : read;
}

/** Adds application/store-crash if `killStores` is set. */
async function addStoreCrash(named: PlaybookTexts, request: AddRequest): Promise<PlaybookTexts> {
  const wanted = [request, ...named.suites].find(({ set }) => KILL_STORES in set)?.set[KILL_STORES];
  if (
    wanted === undefined ||
    !named.files.some(({ text }) => text.includes("application.workloads"))
  )
    return named;
  if (wanted !== "true" && wanted !== "false")
    throw createError("USAGE", say`--set ${KILL_STORES} must be true or false, not "${wanted}"`);
  const read = consumeKey(named, KILL_STORES);
  const own = await parseValid(read, request);
  if (wanted === "false" || own.some(({ name }) => name === "store-crash")) return read;
  // Drained pods don't move back.
  const drain = own.find(({ name }) => name === "worker-drain");
  const at = read.files.findIndex(({ file }) => file === drain?.file);
  return insert(
    read,
    await request.readShipped("application/store-crash"),
    at < 0 ? read.files.length : at,
  );
}

/** Parses the valid playbooks. The caller parses all again, and reports the invalid ones. */
async function parseValid(
  { files }: PlaybookTexts,
  { set }: AddRequest,
): Promise<readonly Playbook[]> {
  const registry = await loadRegistry();
  return files.flatMap(({ text, file, preset, suite, settings }) => {
    const shared = listSharedValues(settings);
    const parsed = parsePlaybook(text, file, registry, { set, preset, shared, isShared: true });
    return "problems" in parsed
      ? []
      : [{ ...parsed.playbook, ...(suite && { target: suite.target }) }];
  });
}

function consumeKey(read: PlaybookTexts, key: string): PlaybookTexts {
  return { ...read, variantKeys: [...read.variantKeys, key] };
}

/** Adds playbooks, which share the target and the settings of a suite that has them. */
function insert(read: PlaybookTexts, added: PlaybookTexts, at: number): PlaybookTexts {
  const suite = read.files.find((each) => each.suite !== undefined)?.suite;
  const settings = [...new Set(read.files.flatMap((each) => each.settings ?? []))];
  const files = added.files.map((each) => ({ ...each, ...(suite && { suite }), settings }));
  return {
    ...read,
    files: read.files.toSpliced(at, 0, ...files),
    problems: [...read.problems, ...added.problems],
    sources: new Map([...read.sources, ...added.sources]),
  };
}
