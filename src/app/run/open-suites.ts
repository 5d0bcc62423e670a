// Commands that run playbooks, so that `stop` and `down` also reach one that has no open run: while
// it creates its cluster, deploys, or waits between two runs.

import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { stoppedOnRequest } from "../../runner/abort.ts";
import { type Holder, isVisible, thisProcess } from "../../runner/state.ts";
import { ifMissing } from "../../util/attempt.ts";
import { every } from "../../util/clock.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { randomHex } from "../../util/random.ts";

const POLL_EVERY_MS = 250;

export interface OpenSuite extends Holder {
  /** Such as "kind:lab". Absent until its cluster has a name. */
  readonly target?: string;
}

interface OwnSuite extends Disposable {
  /** Aborts at a request to stop. */
  readonly signal: AbortSignal;
  readonly noteTarget: (target: string) => void;
}

/** Lists this process until it is disposed. */
export function openSuite(home: string): OwnSuite {
  for (const killed of readSuites(home).filter((each) => !isVisible(each))) forget(home, killed);
  const suite = thisProcess(`suite-${randomHex(3)}`);
  const write = (entry: OpenSuite): void =>
    writeFileAtomic(suiteFile(home, suite, "json"), JSON.stringify(entry));
  write(suite);
  const stop = new AbortController();
  const polling = every(POLL_EVERY_MS, () => {
    const reason = readIfPresent(suiteFile(home, suite, "stop"));
    if (reason !== null) stop.abort(stoppedOnRequest(reason));
  });
  return {
    signal: stop.signal,
    noteTarget: (target) => write({ ...suite, target }),
    [Symbol.dispose]: () => {
      polling[Symbol.dispose]();
      forget(home, suite);
    },
  };
}

export function listOpenSuites(home: string): readonly OpenSuite[] {
  return readSuites(home).filter(isVisible);
}

export function stopSuite(home: string, suite: OpenSuite, reason: string): void {
  writeFileAtomic(suiteFile(home, suite, "stop"), reason);
}

export function isSuiteOpen(home: string, suite: OpenSuite): boolean {
  return existsSync(suiteFile(home, suite, "json")) && isVisible(suite);
}

function readSuites(home: string): readonly OpenSuite[] {
  const folder = join(home, "suites");
  return (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith(".json"))
    .map((name) => parseJson(readIfPresent(join(folder, name)) ?? ""))
    .flatMap((value) => (isObject(value) ? [value as unknown as OpenSuite] : []));
}

/** Another process may remove the file at any moment. */
function readIfPresent(file: string): string | null {
  try {
    return readFileSync(file, "utf8");
  } catch (error) {
    return ifMissing(null)(error);
  }
}

function forget(home: string, suite: OpenSuite): void {
  for (const ending of ["json", "stop"]) rmSync(suiteFile(home, suite, ending), { force: true });
}

function suiteFile(home: string, { run }: OpenSuite, ending: string): string {
  return join(home, "suites", `${run}.${ending}`);
}
