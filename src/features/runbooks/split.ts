// Picks the steps out of an outline. docs/reference/runbooks.md states the rules.
import type { LeftOut, Runbook, RunbookStep } from "../../core/runbook/document.ts";
import { type Fence, leaveOut } from "./fence.ts";
import { CHEAT_SHEET, NOTES, RECAP } from "./note-titles.ts";
import { type Passage, type Section, STEP_LABEL } from "./outline.ts";

const NUMBER = /^\d{1,2}(?:\.\d+)*[a-z]?(?:[.):]?\s+(?:[–—-] )?|、|-(?=[A-Z][a-z]))|^[A-H]\) /;
const CHECK = /^(?:verif|validat|confirm|check |验证)/i;
const ASIDE =
  /^(?:(?:roll|back)(?:ing)?[ -]?(?:back|out)(?: plan| procedures?| steps| (?:the|this) (?:restore|recovery|procedure))?(?:$| ?[:(/]| if)|troubleshooting|appendix|faq|(?:known|common) (?:issues|problems|errors)|if .{0,40}(?:fails|goes wrong)|回滚(?:方案|步骤)?$|故障排查|附录)/i;
const BACKGROUND =
  /^(?:before you|pre-?requisites?|preconditions|requirements|assumptions|overview|introduction|background|purpose|scope|summary|meaning|impact|symptoms?|when to|roles|contacts?$|escalation|(?:table of )?contents|references?|related|see also|further reading|links|notes?$|change ?log|(?:revision )?history|前提|概述|背景|参考)/i;
const MAX_TITLE_LENGTH = 100;

type Split = Omit<Runbook, "file" | "sha256" | "content">;

export function splitSteps(root: Section): Split {
  const [first, second] = root.children;
  const top =
    first !== undefined && !isNumbered(first) && (first.level === 1 || second === undefined)
      ? first
      : undefined;
  const sections = descend(root);
  const asides = findAsides(sections, top);
  const notes = findNotes(sections, top, asides);
  const excluded = new Set([...asides, ...notes]);
  const steps = pickSteps(root, top, excluded);
  const leftOut = sections.flatMap((section) =>
    ownFences(section).flatMap((fence): LeftOut[] => {
      const { block, reason } = excluded.has(section)
        ? leaveOut(fence, asides.has(section) ? "aside" : "notes")
        : fence;
      return reason === undefined ? [] : [{ block, reason }];
    }),
  );
  const findUnused = (section: Section): readonly Passage[] => {
    if (excluded.has(section)) return [section];
    if (section !== top && isBackground(section)) return section.items.length > 0 ? [section] : [];
    const isIntro = section === root || section === top || section.children.length > 0;
    const [item] = section.items;
    const { line } = item ?? section;
    const isEmpty = item === undefined && (isIntro || section.parts.length === 0);
    const isUsed = steps.some((step) => step.line <= line && line < (step.endLine ?? Infinity));
    const own = isIntro && item !== undefined ? item : section;
    return [...(isEmpty || isUsed ? [] : [own]), ...section.children.flatMap(findUnused)];
  };
  return {
    title: top?.title ?? null,
    steps,
    leftOut,
    asides: sections.flatMap((one, index) =>
      excluded.has(one) ? [[one.line, sections[index + 1]?.line ?? Infinity] as const] : [],
    ),
    unused: findUnused(root).map(({ title, line }) => ({ title: shortTitle(title), line })),
  };
}

/** Rollbacks, troubleshooting and the like, with their subsections. */
function findAsides(sections: readonly Section[], top?: Section): ReadonlySet<Section> {
  const named = sections.filter((one) => one !== top && ASIDE.test(bareTitle(one.title)));
  const found = excludeUnlessForced(named, "aside");
  // If nothing else has commands, the rollback or the troubleshooting is the procedure.
  const hasOthers = sections.some((one) => !found.has(one) && isProcedure(one));
  return hasOthers || ![...found].flatMap(ownFences).some(isCommand) ? found : new Set();
}

/** Cheat sheets, notes and recaps, with their subsections, if the procedure stands elsewhere. */
function findNotes(
  sections: readonly Section[],
  top: Section | undefined,
  asides: ReadonlySet<Section>,
): ReadonlySet<Section> {
  const main = sections.filter((one) => !asides.has(one));
  const named = main.filter((one) => {
    const title = bareTitle(one.title).replace(/^(?:\d\ufe0f?\u20e3)+ ?|[\s\p{So}\ufe0f]+$/gu, "");
    if (one === top) return false;
    if (CHEAT_SHEET.test(title)) return true;
    if (descend(one).some((each) => STEP_LABEL.test(each.title))) return false;
    // As a heading, a single note often just interrupts the procedure.
    if (/^note$/i.test(title) && one.items.length > 0) return false;
    return NOTES.test(title) || (RECAP.test(title) && repeatsOthers(one, main));
  });
  const background = main.filter((one) => one !== top && isBackground(one));
  const ignored = new Set([...named, ...background].flatMap(descend));
  const hasCode = named.flatMap(fencesIn).some(isCommand);
  const hasOthers = main.some((one) => {
    if (ignored.has(one)) return false;
    const isProse = one !== top && one.level > 0 && one.parts.length > 0;
    return isProcedure(one) || one.items.length > 0 || (isProse && !hasCode);
  });
  return excludeUnlessForced(hasOthers ? named : [], "notes");
}

function isProcedure(section: Section): boolean {
  return isNumbered(section) || [section, ...section.items].some(hasCommands);
}

/** Whether most of its commands stand elsewhere too, judging by their first three words. */
function repeatsOthers(section: Section, all: readonly Section[]): boolean {
  const listStarts = (sections: readonly Section[]): readonly string[] =>
    sections
      .flatMap(ownFences)
      .filter(isCommand)
      .flatMap(({ block }) => block.code.split(/(?<!\\)\n|&&/))
      .map((command) => command.split(/\s+/).filter((word) => !/^(?:sudo|\\|-.*|)$|=/.test(word)))
      .filter(([program = "#"]) => !/^(?:#|set$|echo$)/.test(program))
      .map((words) => words.slice(0, 3).join(" "));
  const own = descend(section);
  const starts = listStarts(own);
  if (starts.length === 0) return own.every((one) => one.items.length === 0 && !isNumbered(one));
  const others = new Set(listStarts(all.filter((one) => !own.includes(one))));
  return 2 * starts.filter((start) => others.has(start)).length > starts.length;
}

function pickSteps(
  root: Section,
  top: Section | undefined,
  asides: ReadonlySet<Section>,
): readonly RunbookStep[] {
  const main = (section: Section): readonly Section[] =>
    descend(section).filter((one) => !asides.has(one));
  const hasNumbers = main(root).some(isNumbered);
  const hasLists = main(root).some(({ items }) => items.some(hasCommands));
  const isSkipped = (section: Section): boolean =>
    asides.has(section) || (section !== top && isBackground(section));
  const visit = (section: Section): readonly Passage[] => {
    const { title, items, children } = section;
    if (isSkipped(section)) return [];
    const below = main(section).slice(1);
    if (isNumbered(section) && !below.some(isOwnStep))
      return [merge(section, [...items, ...below.flatMap((one) => [one, ...one.items])])];
    const isIntro = section === root || section === top || children.length > 0;
    const rest = children.flatMap(visit);
    if (items.some(hasCommands)) return [...splitList(section), ...rest];
    if (hasCommands(section)) return [merge(section, items), ...rest];
    if (!isIntro && CHECK.test(bareTitle(title)) && (hasNumbers || hasLists))
      return [merge(section, items)];
    if (hasNumbers || (isIntro && rest.length > 0)) return rest;
    if (items.length > 0) return splitList(section);
    return isIntro || hasLists || section.parts.length === 0 ? [] : [section];
  };
  const sections = descend(root);
  return visit(root).map((passage, index, passages) =>
    toStep(passage, index, findEnd(passage, passages[index + 1], sections, top)),
  );
}

function isBackground(section: Section): boolean {
  return (
    BACKGROUND.test(bareTitle(section.title)) &&
    !fencesIn(section).some(isCommand) &&
    !section.children.some(isNumbered)
  );
}

/** A step keeps its subsections, up to the one that leads to the next step. */
function findEnd(
  { line }: Passage,
  next: Passage | undefined,
  sections: readonly Section[],
  top?: Section,
): number | undefined {
  const own = sections.findLast((one) => one.line === line && one.level > 0 && one !== top);
  const holdsNext = (one: Section): boolean =>
    descend(one).some((each) => [each, ...each.items].some((part) => part.line === next?.line));
  const between = sections.filter((one) => one.line > line && one.line < (next?.line ?? Infinity));
  return (
    between.find((one) => own === undefined || one.level <= own.level || holdsNext(one)) ?? next
  )?.line;
}

/** A section with a forced block remains a step, in which only that block runs. */
function excludeUnlessForced(
  named: readonly Section[],
  reason: LeftOut["reason"],
): ReadonlySet<Section> {
  const forced = named.filter((one) => fencesIn(one).some(({ isForced }) => isForced));
  for (const { parts } of forced.flatMap(descend).flatMap((one) => [one, ...one.items]))
    for (const [index, part] of parts.entries())
      if (typeof part !== "string") parts[index] = leaveOut(part, reason);
  return new Set(named.filter((one) => !forced.includes(one)).flatMap(descend));
}

function splitList(section: Section): readonly Passage[] {
  if (hasCommands(section)) return [section, ...section.items];
  // A playbook may name the first step by a block above the list.
  return section.items.map((item, index) =>
    index === 0 ? { ...item, parts: [...section.parts, ...item.parts] } : item,
  );
}

function merge(first: Passage, others: readonly Passage[]): Passage {
  return { ...first, parts: [...first.parts, ...others.flatMap(({ parts }) => parts)] };
}

/** `attachContent` adds the prose. */
function toStep(
  { title, line, parts }: Passage,
  index: number,
  endLine: number | undefined,
): RunbookStep {
  return {
    number: index + 1,
    title: shortTitle(title) || `Step ${index + 1}`,
    line,
    ...(endLine !== undefined && { endLine }),
    parts: parts.flatMap((part) => (typeof part === "string" ? [] : [part.block])),
  };
}

export function shortTitle(title: string): string {
  const whole = bareTitle(title).replace(/[.:：。]$/, "");
  const sentence = whole.split(/(?<!e\.g|i\.e)\. (?=[A-Z])|。/)[0] ?? "";
  return sentence.length > MAX_TITLE_LENGTH
    ? `${sentence.slice(0, MAX_TITLE_LENGTH).replace(/ \S*$/, "")}…`
    : sentence;
}

export function bareTitle(title: string): string {
  return undecorated(title).replace(STEP_LABEL, "").replace(NUMBER, "");
}

function undecorated(title: string): string {
  return title.replace(/^(?:\p{Extended_Pictographic}|\ufe0f|\s)+/u, "");
}

function isNumbered({ title }: Section): boolean {
  return bareTitle(title) !== undecorated(title);
}

/** Below a numbered heading, further numbers without commands are usually cases to tell apart. */
function isOwnStep(section: Section): boolean {
  return (
    STEP_LABEL.test(section.title) || (isNumbered(section) && fencesIn(section).some(isCommand))
  );
}

function descend(section: Section): readonly Section[] {
  return [section, ...section.children.flatMap(descend)];
}

function ownFences(section: Section): readonly Fence[] {
  return [section, ...section.items].flatMap(({ parts }) =>
    parts.filter((part) => typeof part !== "string"),
  );
}

function fencesIn(section: Section): readonly Fence[] {
  return descend(section).flatMap(ownFences);
}

/** Whether a reader would type it, even if Firedrill doesn't run it. */
function isCommand(part: string | Fence): boolean {
  return (
    typeof part !== "string" &&
    (part.block.runs ||
      (part.reason !== undefined && !["output", "unprompted"].includes(part.reason)))
  );
}

function hasCommands({ parts }: Passage): boolean {
  return parts.some(isCommand);
}
