// Context for the measurements: settings and versions, who ran the drill, deviations from the plan,
// and leftovers.

import { displayName } from "../../../core/playbook-names.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { measuresCluster } from "../../../core/records/run-started.ts";
import { sourceName } from "../../../core/records/source.ts";
import { harmfulResidue, type Residue } from "../../../core/target/target.ts";
import { lookUpWord } from "../../../text/layout.ts";
import { listNames } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import {
  type Blocks,
  facts,
  heading,
  type Inline,
  list,
  paragraph,
  passFailBadge,
  phrase,
  type Section,
  table,
} from "../../document/model.ts";
import {
  cadenceText,
  environmentMeaning,
  formatInstant,
  formatJson,
  NO_VALUE,
} from "../../format.ts";

const PRECAUTIONS_TEXT = {
  identity: say`Cluster identity`,
  claim: say`Reserved for this run`,
  healers: say`Automation that may interfere`,
};

export function contextPart(record: RunRecord): Section {
  const { facts: found, run } = record;
  const versions = Object.entries(found?.versions ?? {});
  const programs = [
    ...versions.map(([name, version]): readonly Inline[] => [
      name,
      version,
      found?.sources[name] ?? NO_VALUE,
    ]),
    ["firedrill", run.tool.version, `Node.js ${run.tool.node}`],
  ];
  const constants = Object.entries(found?.constants ?? {});
  return {
    id: "context",
    title: say`Settings and versions`,
    summary: listNames(versions.map(([name, version]) => `${name} ${version}`)),
    body: [
      measuresCluster(run) && heading(say`Settings that affect recovery times`),
      measuresCluster(run) &&
        (constants.length > 0
          ? facts(constants)
          : paragraph(
              say`Firedrill could not read the settings that affect recovery times on this target.`,
            )),
      table({
        caption: say`Programs`,
        captionHidden: true,
        columns: [{ title: say`Program` }, { title: say`Version` }, { title: say`Source` }],
        rows: programs,
      }),
      ...titledList(say`Limitations of these programs`, found?.limits ?? []),
    ],
  };
}

/** The run's operator, playbook, target and approval. */
export function runPart(record: RunRecord): Section {
  const { guards, plan, run } = record;
  const { playbook, repeat, target } = run;
  const parameters = Object.entries(run.parameters)
    .filter(([, value]) => run.copyOnly !== true || value !== "")
    .map(([name, value]) => `${name} = ${formatJson(value)}`);
  const optional: readonly (readonly [Text, Text | null])[] = [
    [say`Playbook owner`, playbook.owner],
    [say`Due{@cadence}`, playbook.cadence === null ? null : cadenceText(playbook.cadence)],
    [say`Evidence relevant to`, listNames(playbook.controls)],
    [say`Parameters`, listNames(parameters)],
    [say`Repetition`, repeat === null ? null : say`${repeat.index} of ${repeat.of}{@runs}`],
    [
      say`Members in the plan`,
      plan === null || !measuresCluster(run)
        ? null
        : listNames(plan.target.members.map((member) => member.name)),
    ],
  ];
  return {
    id: "run",
    title: say`About this run`,
    summary: displayName(playbook),
    body: [
      playbook.description !== null && paragraph(playbook.description),
      facts([
        [say`Target`, say`${target.name} (${target.type}), ${environmentMeaning(target)}`],
        [say`Approval`, approval(record)],
        ...guards.flatMap(({ guard, detail }): (readonly [Text, Inline])[] =>
          Object.hasOwn(PRECAUTIONS_TEXT, guard)
            ? [[lookUpWord(PRECAUTIONS_TEXT, guard), detail]]
            : [],
        ),
        [say`Playbook`, playbook.file],
        ...optional.flatMap(([name, value]) =>
          value === null || value === "" ? [] : [[name, value] as const],
        ),
        [
          say`Runner`,
          say`${run.host.name}, ${run.host.os}, ${say`${counted(run.host.cpus, "CPU")}`}`,
        ],
        ...(run.source ? [[say`Branch and commit`, sourceName(run.source)] as const] : []),
        [say`Random seed`, String(run.seed)],
      ]),
    ],
  };
}

/** If no approval was required, the journal has only the plan's digest. */
function approval(record: RunRecord): Text {
  if (record.approval !== undefined) {
    const { approved, approver, operator } = record.approval;
    return say`${approver.name} (${approver.key}) approved this plan for one run, valid until ${formatInstant(approved.notAfter)}; ${operator.name} (${operator.key}) ran it`;
  }
  const unused = record.guards.find((each) => each.guard === "approval");
  if (unused !== undefined) return unused.detail;
  const guard = record.guards.find((each) => each.guard === "approved plan");
  if (guard !== undefined)
    return guard.ok
      ? say`This run followed a saved plan. No second person approved the plan.`
      : say`The saved plan no longer matched.`;
  if (record.run.target.type === "standalone" && record.run.target.throwAway)
    return say`none recorded`;
  return record.run.target.disposable
    ? say`not needed: the cluster is disposable`
    : say`none recorded`;
}

/** Deviations from the plan, and leftovers on the target. Null for a run that touched nothing. */
export function residuePart(record: RunRecord, moreDeviations: readonly Text[]): Section | null {
  const found = record.residue ?? [];
  const deviations = [
    ...record.notes.filter(({ kind }) => kind === "deviation").map((note) => note.text),
    ...moreDeviations,
  ];
  const other = record.notes
    .filter(({ kind }) => kind !== "deviation")
    .map((note) => say`${note.kind}: ${note.text}{@note}`);
  const isDamaged = harmfulResidue(found).length > 0;
  if (record.steps.length === 0 && found.length + record.notes.length === 0) return null;
  const count = deviations.length + found.length;
  const tally = count === 0 ? say`none` : passFailBadge(!isDamaged, String(count), String(count));
  const unseen =
    record.residue === null && say`The run ended before Firedrill could check for leftovers.`;
  return {
    id: "residue",
    title: say`Deviations and leftovers`,
    summary: unseen !== false ? unseen : tally,
    isOpen: isDamaged,
    body: [
      list(deviations),
      ...titledList(say`Left on the target:`, found.map(leftover)),
      ...titledList(say`Notes`, other),
    ],
  };
}

function leftover({ fix, harmless, what }: Residue): Inline {
  const byHand = harmless === true ? "" : say`remove it by hand`;
  const how = fix.length > 0 ? say`(repair it with ${"firedrill recover"})` : byHand;
  return phrase(what, how);
}

function titledList(title: Text, items: readonly Inline[]): Blocks {
  return items.length === 0 ? [] : [heading(title), list(items)];
}
