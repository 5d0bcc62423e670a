// Drafts a suite, stand-ins and a CI job for a team's application: `firedrill init --deploy`.

import { existsSync } from "node:fs";
import { basename, join, relative, resolve } from "node:path";
import type { DeploySpec, ImageMap } from "../../../core/application/deploy.ts";
import { createError } from "../../../core/errors.ts";
import { requirePrograms } from "../../../system/requirements.ts";
import { concat } from "../../../text/layout.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { shellWords } from "../../../util/shell-words.ts";
import { readSecretPair, splitPairs } from "../deploy/chart.ts";
import { splitDocuments } from "../deploy/documents.ts";
import { findMissing } from "../deploy/missing/find-missing.ts";
import { listEntries, listPods } from "../deploy/missing/manifests.ts";
import { listWantedLabels } from "../deploy/missing/node-labels.ts";
import { listNeededPrograms } from "../deploy/prepare.ts";
import { type SetUpProblem, setUpError } from "../deploy/problems.ts";
import { type Rendered, renderSource, resolveSource } from "../deploy/render.ts";
import { findUnmatchedImages, listImages, replaceImages } from "../deploy/replace-images.ts";
import { draftStandIns, type StandIns } from "../draft/draft-stand-ins.ts";
import { buildCommand, guessImages } from "../draft/images.ts";
import { type Repository, readRepository } from "../draft/repository.ts";
import {
  writeGithubJob,
  writeGitlabJob,
  writeKindConfig,
  writeSuite,
} from "../draft/write-suite.ts";

const FOLDER = "firedrill";

interface Draft {
  readonly files: readonly { readonly path: string; readonly text: string }[];
  readonly summary: readonly Text[];
}

/** Drafts the files for the repository in `folder`. It needs no cluster, and writes nothing itself. */
export async function draftApplication(
  spec: DeploySpec,
  { cwd, folder }: { readonly cwd: string; readonly folder: string },
  signal: AbortSignal,
): Promise<Draft> {
  refuseUnwritableValues(spec);
  await requirePrograms(listNeededPrograms(spec, cwd));
  const root = resolve(cwd, folder);
  const options = { cwd, kubeVersion: null, followsOthers: false };
  const [repository, ...sources] = await Promise.all([
    readRepository(root),
    ...spec.sources.map((source) => renderSource(resolveSource(source, cwd), options, signal)),
  ]);
  const problems = [
    ...sources.flatMap(listRenderProblems),
    ...findUnmatchedImages(sources, spec.replaceImages ?? {}),
  ];
  if (problems.length > 0) throw setUpError("DEPLOY_INVALID", problems, say`nothing was written`);

  const { isGuessed, mapping, unmapped, builds } = chooseImages(spec, sources, repository, root);
  const standIns = draftStandIns(sources, repository);
  const labels = listWantedLabels(listPods(listEntries(sources)));
  const kindConfig = labels.length > 0 ? writeKindConfig(labels) : "";
  const fromSuite = (path: string): string =>
    relative(join(root, FOLDER), resolve(cwd, path)) || ".";
  const suite = writeSuite({
    ...spec,
    sources: spec.sources.map((each) => ({
      ...each,
      path: fromSuite(each.path),
      values: each.values.map(fromSuite),
    })),
    config: kindConfig === "" ? "application" : "./kind.yaml",
    hasStandIns: standIns.files.length > 0,
    replaceImages: mapping,
    isGuessed,
    unmapped,
  });
  const job = {
    commands: [...new Set(builds.map((build) => shellWords(buildCommand(build))))],
    suite: `${FOLDER}/suite.yaml`,
    config: kindConfig === "" ? "application" : `${FOLDER}/kind.yaml`,
  };
  const files = [
    { path: job.suite, text: suite },
    ...(kindConfig === "" ? [] : [{ path: job.config, text: kindConfig }]),
    ...standIns.files.map(({ name, text }) => ({ path: `${FOLDER}/stand-ins/${name}`, text })),
    existsSync(join(root, ".gitlab-ci.yml"))
      ? { path: `${FOLDER}/gitlab-ci.yml`, text: writeGitlabJob(job) }
      : { path: ".github/workflows/firedrill.yml", text: writeGithubJob(job) },
  ];
  const edited = await Promise.all(
    sources.map((source) => replaceImages(source, mapping, options, signal)),
  );
  const guesses = [
    ...(isGuessed
      ? Object.entries(mapping).map(([name, tag]) => say`that your build ${tag} replaces ${name}`)
      : []),
    ...standIns.guesses,
  ];
  const open = [...listOpenProblems(edited, standIns, kindConfig), ...describeUnmapped(unmapped)];
  return {
    files: files.map(({ path, text }) => ({ path: join(folder, path), text })),
    summary: [
      ...listUnder(say`Firedrill guessed:`, guesses),
      ...listUnder(say`Still to do:`, open.map(describeProblem)),
      say`Read the files. Then build your application and drill it:`,
      ...[...job.commands, shellWords(["firedrill", "run", join(folder, job.suite)])].map(
        (line) => `  ${line}`,
      ),
    ],
  };
}

/** Takes the mapping of images from the command line, or else guesses it. */
function chooseImages(
  spec: DeploySpec,
  sources: readonly Rendered[],
  repository: Repository,
  root: string,
) {
  const isGuessed = spec.replaceImages === undefined && spec.images.length === 0;
  const images = isGuessed
    ? guessImages(listImages(sources.slice(-1)), repository.dockerfiles, basename(root))
    : [];
  const mapping: ImageMap =
    spec.replaceImages ??
    Object.fromEntries(images.flatMap(({ name, build }) => (build ? [[name, build.tag]] : [])));
  // Without any guess, the team's image must be among those that look published.
  const unmapped =
    isGuessed && images.length === 0
      ? listImages(sources.slice(-1))
      : images.flatMap(({ name, build }) => (build ? [] : name));
  const builds = isGuessed
    ? images.flatMap(({ build }) => build ?? [])
    : Object.values(mapping).map((tag) => ({ tag, dockerfile: "Dockerfile" }));
  return { isGuessed, mapping, unmapped, builds };
}

/** The suite is meant to be committed, and its `set` holds only single values. */
function refuseUnwritableValues({ sources }: DeploySpec): void {
  const names = sources
    .flatMap(({ set }) => splitPairs(set))
    .filter((pair) => readSecretPair(pair) !== null || pair.includes("={"))
    .map((pair) => pair.replace(/=.*/s, ""));
  if (names.length > 0)
    throw createError(
      "USAGE",
      say`--helm-set ${abbreviateList(names)} would put a secret or a list into the suite`,
      say`put test values into a file, and pass it with --values`,
    );
}

function listRenderProblems({ label, documents, problems }: Rendered): readonly SetUpProblem[] {
  if (problems.length + documents.length > 0) return problems;
  return [
    {
      what: say`"${label}" renders nothing without a cluster`,
      advice: say`give it values with which "helm template" prints its objects`,
    },
  ];
}

/** Runs the check that precedes every deployment, on the draft. */
function listOpenProblems(
  sources: readonly Rendered[],
  standIns: StandIns,
  kindConfig: string,
): readonly SetUpProblem[] {
  const drafted = standIns.files.map(({ name, text }): Rendered => {
    const source = resolveSource(
      { path: name, namespace: null, release: null, values: [], set: [] },
      "/",
    );
    return { ...source, ...splitDocuments(text, name), secrets: [], isStandIn: true };
  });
  const surroundings = {
    kubeVersion: null,
    kindConfig,
    images: [],
    isUpgrade: false,
  };
  const missing = findMissing([...drafted, ...sources], surroundings).filter(
    ({ isCertain }) => isCertain,
  );
  return [
    ...sources.flatMap(({ problems }) => problems),
    ...standIns.problems,
    ...missing.filter(({ isUnknownKind }) => isUnknownKind !== true),
  ];
}

function describeUnmapped(names: readonly string[]): readonly SetUpProblem[] {
  if (names.length === 0) return [];
  return [
    {
      what: say`no Dockerfile seems to belong to ${abbreviateList(names, 10)}, so the published image would run`,
      advice: say`if you build it, add it to replaceImages in the suite, and its build to the CI job`,
    },
  ];
}

function describeProblem({ what, details = [], advice }: SetUpProblem): Text {
  return details.length === 0
    ? say`${what}; ${advice}`
    : say`${what} ${abbreviateList(details, 5)}; ${advice}`;
}

function listUnder(title: Text, lines: readonly Text[]): readonly Text[] {
  return lines.length === 0 ? [] : [title, ...lines.map((line) => concat`  - ${line}`), ""];
}
