import { expect, test } from "vitest";
import type { LoadedPlaybook } from "../../../app/playbooks/load-playbooks.ts";
import type { Group } from "../../../app/run/application-runner.ts";
import { putUpgradeFirst } from "./upgrade-order.ts";

const BOTH = { sources: ["new"], upgradeFrom: ["old"] };

/** A name that begins with "up" upgrades, and one with "back" rolls back. "own" has its own releases. */
function playbook(file: string): LoadedPlaybook {
  const drill = /^(up|back)/.test(file) ? "release-change" : "pod-kill";
  return {
    file,
    sha256: file.replace("-copy", ""),
    parameters: {},
    method: [{ kind: "drill", drill, with: { to: file.startsWith("back") ? "old" : "new" } }],
    target: file.includes("own") ? { type: "kind", deploy: BOTH } : null,
  } as unknown as LoadedPlaybook;
}

/** Each cluster's playbooks. `deploy` is the command line's, for those without their own releases. */
function order(files: string, deploy?: object): string[] {
  const group = (playbooks: readonly LoadedPlaybook[]) =>
    [...Map.groupBy(playbooks, ({ target }) => target !== null)].map(
      ([isOwn, own]) => ({ playbooks: own, deploy: isOwn ? BOTH : deploy }) as unknown as Group,
    );
  return putUpgradeFirst(files.split(" ").map(playbook), group).map(({ playbooks }) =>
    playbooks
      .map(({ file, targetFrom }) => (targetFrom ? `${file}@${targetFrom}` : file))
      .join(" "),
  );
}

test.each<[string, object | undefined, string[]]>([
  ["crash drain", undefined, ["crash drain"]],
  ["crash back drain up", BOTH, ["up back crash drain"]],
  ["back up", BOTH, ["up back"]],
  ["up up-copy back back-copy", BOTH, ["up-copy back-copy"]],
  ["crash up-own", { sources: ["new"] }, ["crash", "up-own"]],
  ["crash back own up", undefined, ["crash", "up@own back@own own"]],
  ["back up-own", undefined, ["up-own back@up-own"]],
])("'%s' with %j runs as %j", (files, deploy, expected) => {
  expect(order(files, deploy)).toEqual(expected);
});

test.each<[string, object | undefined, string]>([
  ["crash up", undefined, "up needs an old release"],
  ["back", { sources: ["new"] }, "back needs an old release"],
  ["up", { sources: ["new"], upgradeFrom: ["a", "b"] }, "needs a --deploy"],
  ["crash back", BOTH, "not 0"],
  ["up up-again", BOTH, "not 2"],
])("'%s' with %j is refused", (files, deploy, why) => {
  expect(() => order(files, deploy)).toThrow(
    expect.objectContaining({ code: "USAGE", message: expect.stringContaining(why) }),
  );
});
