import { expect, test } from "vitest";
import { sourceField } from "./source.ts";

test.each([
  ["no CI", { GITHUB_HEAD_REF: "", CI_DEFAULT_BRANCH: "main" }, undefined],
  [
    "a push on GitHub",
    { GITHUB_REF: "refs/heads/release/1", GITHUB_HEAD_REF: "", GITHUB_SHA: "c" },
    { branch: "release/1", commit: "c" },
  ],
  ["a tag called main", { GITHUB_REF: "refs/tags/main", GITHUB_SHA: "c" }, { commit: "c" }],
  [
    "a pull request whose ref is its base",
    { GITHUB_REF: "refs/heads/main", GITHUB_HEAD_REF: "fix", GITHUB_BASE_REF: "main" },
    { branch: "fix", isPullRequest: true, base: "main" },
  ],
  [
    "a push on GitLab",
    { CI_COMMIT_BRANCH: "fix", CI_COMMIT_SHA: "c", CI_DEFAULT_BRANCH: "trunk" },
    { branch: "fix", commit: "c", base: "trunk" },
  ],
  [
    "a merge request",
    {
      CI_MERGE_REQUEST_SOURCE_BRANCH_NAME: "main",
      CI_MERGE_REQUEST_TARGET_BRANCH_NAME: "next",
      CI_DEFAULT_BRANCH: "trunk",
    },
    { branch: "main", isPullRequest: true, base: "next" },
  ],
  [
    "our own variables",
    { FIREDRILL_BRANCH: "main", FIREDRILL_COMMIT: "d", GITHUB_HEAD_REF: "fix", GITHUB_SHA: "c" },
    { branch: "main", commit: "d" },
  ],
])("reads the source of %s", (_name, env, source) => {
  expect(sourceField(env).source).toEqual(source);
});
