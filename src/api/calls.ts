// Maps each API call to its function in `app`. Results are copied field by field, so that nothing
// becomes public by accident.

import { existsSync } from "node:fs";
import type { Io } from "../app/io.ts";
import { planPlaybook } from "../app/plan/plan.ts";
import { readPlanFile, type SavedPlan } from "../app/plan/plan-file.ts";
import { type LoadedPlaybook, readNamedPlaybooks } from "../app/playbooks/load-playbooks.ts";
import type { AddRequest } from "../app/playbooks/playbook-loader.ts";
import { defaultRepeat } from "../app/playbooks/runs-once.ts";
import { validateFiles, validatePlaybooks } from "../app/playbooks/validate.ts";
import { recover as recoverRuns } from "../app/recover/recover.ts";
import { loadRegistry } from "../app/registry.ts";
import type { ReportStore, Uploaded } from "../app/report-store.ts";
import { loadApproval } from "../app/run/approval.ts";
import { runsExit, worstExit } from "../app/run/exit-code.ts";
import { listNotRun } from "../app/run/list-not-run.ts";
import { resolveReportsDir } from "../app/run/resolve-reports-dir.ts";
import { NO_OVERRIDES, type RunDone, runMany } from "../app/run/run-many.ts";
import { loadSigner } from "../app/signing.ts";
import { namedTarget, parseTarget, resolveTarget } from "../app/target/use-target.ts";
import { loadVerifyKeys } from "../app/verify/keys.ts";
import { resolveRunFolder, verifyEvidence } from "../app/verify/verify.ts";
import { createError } from "../core/errors.ts";
import { requireBuiltIn } from "../core/missing-feature.ts";
import { EXIT } from "../core/outcome.ts";
import { historyName } from "../core/records/subject.ts";
import { featureReportStores } from "../features/joined/report-stores.ts";
import { featureResultParts } from "../features/joined/result-parts.ts";
import { renderProblems } from "../playbook/render-problem.ts";
import { toDeploySpec } from "../playbook/schema/deploy.ts";
import { targetText } from "../targets/index.ts";
import { ENGLISH, messageText, say, type Text } from "../text/say.ts";
import { isBucket, RUN_ADDRESS } from "../util/files/bucket-address.ts";
import { freshSeed } from "../util/random.ts";
import { redact, redactDeep, redactMessage, redactValues } from "../util/redact.ts";
import { OPTIONS, readOptions } from "./options.ts";
import type { ComparedRuns } from "./result-part.ts";
import type * as Api from "./types.ts";

export const calls = { validate, plan, run, recover, verify };

const toEnglish = (text: Text): string => messageText(redactMessage(text));
const ignore = (): void => undefined;
const requireStore = (): ReportStore => requireBuiltIn(featureReportStores, "reports: BUCKET");

async function validate(io: Io, given: object): Promise<Api.ValidateResult> {
  const { playbook, set } = readOptions(OPTIONS.validate, given);
  const { files, problems } = await validateFiles(io, [playbook].flat(), set);
  return {
    ok: problems.length === 0,
    files: files.map(({ file }) => file),
    problems: problems.map(({ file, line, column, code, message, hint }) => ({
      file,
      line,
      column,
      code,
      message: redactValues(message),
      hint,
    })),
  };
}

async function plan(io: Io, given: object): Promise<Api.PlanResult> {
  const { seed = freshSeed(), out, ...options } = readOptions(OPTIONS.plan, given);
  const [playbook, registry] = [
    await loadOne(io, options.playbook, options.set),
    await loadRegistry(),
  ];
  const planned = await planPlaybook(io, {
    playbook,
    named: { playbooks: [options.playbook], set: options.set ?? {} },
    registry,
    target: resolveTarget(options),
    overrides: NO_OVERRIDES,
    seed,
    out,
  });
  return redactDeep({
    ok: planned.exitCode === EXIT.passed,
    digest: planned.digest,
    needsApproval: planned.needsApproval,
    guards: planned.findings.map(({ guard, ok, detail }) => ({ guard, ok, detail })),
    steps: planned.plan.steps.map(({ name, drill, victims, breaks, undo }) => ({
      name,
      drill,
      victims,
      breaks,
      undo,
    })),
  });
}

async function run(io: Io, given: object): Promise<Api.RunResult> {
  const options = readOptions(OPTIONS.run, given);
  const {
    plan: planFile,
    reports = io.env["FIREDRILL_REPORTS"],
    seed,
    operator,
    retry,
    repeat,
  } = options;
  const comparers = featureResultParts.map((each) => each.prepareComparison?.(io, options));
  const compare = options.compare === undefined ? null : requireBuiltIn(comparers, "compare");
  const saved = planFile === undefined ? undefined : readPlanFile(io, planFile);
  if (saved !== undefined && "plans" in saved) throw severalPlaybooks(planFile ?? "");
  const target = resolveTarget(options);
  const deploy = toDeploySpec(options);
  const upcoming = { deploy, isNamed: target.name !== null };
  const loaded = {
    playbooks:
      // On a named cluster, a suite is an exercise.
      saved === undefined && (target.name === null || options.deploy !== undefined)
        ? await loadAll(io, options.playbook, options.set, saved, upcoming)
        : [await loadOne(io, options.playbook, options.set, saved, upcoming)],
    registry: await loadRegistry(),
    approval: await loadApproval(io, { planFile }),
    signer: loadSigner(io, undefined),
  };
  const asked = {
    ...loaded,
    target,
    overrides: { ...NO_OVERRIDES, config: options.config, deploy },
    saved,
    seed,
    operator,
    retry,
    repeat:
      repeat ??
      defaultRepeat(loaded, { isCompared: compare !== null, hasPlan: saved !== undefined }),
    language: ENGLISH,
  };

  const named = namedTarget(target);
  const cluster = named && historyName(targetText(named));
  const runIn = async (inner: Io, reportsDir: string): Promise<Ran> => {
    const done = await runMany(inner, { ...asked, reportsDir });
    return { done, compared: compare && (await compare(inner, done, reportsDir)) };
  };
  if (isBucket(reports))
    return toRunResult(await requireStore().write(io, reports, cluster, runIn));
  const result = await runIn(io, resolveReportsDir(io, reports));
  return toRunResult({ result, bucketUrl: undefined, unsent: null });
}

interface Ran {
  readonly done: readonly RunDone[];
  readonly compared: ComparedRuns | null;
}

function toRunResult({ result, bucketUrl, unsent }: Uploaded<Ran>): Api.RunResult {
  const { done, compared } = result;
  const worst = done.findLast((each) => each.exitCode === runsExit(done));
  if (worst === undefined) throw new Error("a playbook ran without a result");
  const { runId: id, outcome, reasons, record, dir } = worst;
  const judged = worstExit([worst.exitCode, compared?.exitCode ?? EXIT.passed]);
  const exitCode = judged === EXIT.passed && unsent !== null ? EXIT.inconclusive : judged;
  const comparison = compared === null ? null : compared.describe(bucketUrl);
  const workloads = done
    .filter(({ isRetried }) => isRetried !== true)
    .flatMap((each) => featureResultParts.flatMap((part) => part.listWorkloads?.(each) ?? []));
  const notRun = done.flatMap(({ obstacle }) => obstacle ?? []).flatMap(listNotRun);
  // A record is read from the journal, whose foreign text is already masked.
  const summary = record?.verdict ?? redact(reasons.join("; "));
  return {
    ok: exitCode === EXIT.passed,
    id,
    outcome,
    leftBroken: exitCode === EXIT.leftBroken,
    exitCode,
    summary: comparison !== null && judged !== worst.exitCode ? comparison.summary : summary,
    objectives:
      record?.objectives.map(({ spec, verdict, measured }) => ({
        id: spec.id,
        verdict,
        measured,
      })) ?? [],
    findings: record?.findings ?? [],
    report: bucketUrl === undefined || dir === null ? dir : `${bucketUrl}/${id}`,
    unsent,
    ...(workloads.length > 0 && { workloads }),
    ...(notRun.length > 0 && { notRun }),
    ...(comparison !== null && { comparison }),
  };
}

async function recover(io: Io, given: object): Promise<Api.RecoverResult> {
  const options = readOptions(OPTIONS.recover, given);
  const { reports = io.env["FIREDRILL_REPORTS"] } = options;
  if (options.reports !== undefined && !isBucket(reports))
    throw createError(
      "USAGE",
      say`"recover" only accepts a bucket as the reports location; omit the location for local runs, which are found automatically`,
      say`see docs/reference/api.md`,
    );
  const target = namedTarget(parseTarget(options.target));
  if (options.target !== undefined && target === null)
    throw createError(
      "USAGE",
      say`"${options.target}" is missing a target name`,
      say`for example: ${"local"}:lab`,
    );
  const asked = {
    run: options.run,
    target,
    bucketUrl: isBucket(reports) ? reports : null,
    language: ENGLISH,
  };
  const { exitCode, results, running } = await recoverRuns(io, asked, () => ({
    onProgress: ignore,
    onLeftover: ignore,
    onRecovered: ignore,
  }));
  return {
    ok: exitCode === EXIT.passed && running.length === 0,
    running,
    runs: results.map((each) => ({
      id: each.run,
      target: each.target,
      restored: each.restored.map(toEnglish),
      left: each.left.map(toEnglish),
    })),
  };
}

async function verify(io: Io, given: object): Promise<Api.VerifyResult> {
  const options = readOptions(OPTIONS.verify, given);
  const [, reports = options.reports ?? io.env["FIREDRILL_REPORTS"], id = options.run] =
    RUN_ADDRESS.exec(options.run) ?? [];
  if (options.allowedSigners !== undefined && !existsSync(options.allowedSigners))
    throw createError("USAGE", say`file "${options.allowedSigners}" does not exist`);
  const asked = {
    keys: loadVerifyKeys(io, options),
    ledger: null,
    allowedSigners: options.allowedSigners ?? null,
  };
  const verifyIn = (inner: Io, dir: string): ReturnType<typeof verifyEvidence> =>
    verifyEvidence(inner, resolveRunFolder(inner, id, dir), asked);

  const found = await (isBucket(reports)
    ? requireStore().read(io, reports, id, verifyIn)
    : verifyIn(io, resolveReportsDir(io, reports)));
  return {
    ok: found.ok,
    problem: found.firstProblem === null ? null : toEnglish(found.firstProblem),
    checks: found.checks.map(({ name, ok, detail }) => ({ name, ok, detail: toEnglish(detail) })),
    notChecked: found.notChecked.map(toEnglish),
  };
}

async function loadAll(
  io: Io,
  name: string,
  set: Readonly<Record<string, string>>,
  saved?: SavedPlan,
  upcoming?: AddRequest["run"],
): Promise<readonly LoadedPlaybook[]> {
  const read = await readNamedPlaybooks(io, [name], set, saved?.plan, upcoming);
  const { playbooks, problems } = await validatePlaybooks(io, read, set);
  if (problems.length > 0)
    throw createError(
      "PLAYBOOK_INVALID",
      say`invalid playbook: ${renderProblems(problems, read.sources, false)}`,
    );
  return playbooks;
}

async function loadOne(...args: Parameters<typeof loadAll>): Promise<LoadedPlaybook> {
  const [, name] = args;
  const [playbook, another] = await loadAll(...args);
  if (playbook === undefined || another !== undefined) throw severalPlaybooks(name);
  return playbook;
}

function severalPlaybooks(name: string): Error {
  return createError(
    "USAGE",
    say`"${name}" is not a single playbook`,
    say`make one call for each playbook, or use the command line`,
  );
}
