// Renders a folded run in the reader's language. User-written text stays unchanged.
import { isExampleSource } from "../../core/example-source.ts";
import { recordedLimits } from "../../core/limits.ts";
import type { Plan } from "../../core/plan.ts";
import { printFinding } from "../../core/records/finding.ts";
import type {
  CoreRecord,
  ObjectiveResult,
  RunRecord,
  StepResult,
} from "../../core/records/record.ts";
import { checkTitle, type FromReason, recordedText } from "../../core/records/recorded.ts";
import type { TargetFacts } from "../../core/target/target.ts";
import { storedEnglish } from "../../text/layout.ts";
import { ENGLISH, type Language, messageText, say, type Text, translate } from "../../text/say.ts";
import { JUDGES } from "../judges/index.ts";
import { mergeFields } from "../judges/merge-fields.ts";

/** The record as reports show it; in English it is run.json. */
export function printRecord(record: RunRecord<Text>, language: Language = ENGLISH): RunRecord {
  const { customers, harms, findings, headline, ...rest }: CoreRecord<Text> = record;
  const { aborted, data, facts, journal, plan, run } = record;
  const print = (text: Text): string => messageText(text, language);
  const name = stepNames(record, language);
  const { title, description } = run.playbook;
  const added = mergeFields(JUDGES.map((judge) => judge.printFields?.(record, print)));
  // A key keeps its first position, and run.json has these near its end.
  for (const key of Object.keys(added)) Reflect.deleteProperty(rest, key);
  return {
    ...rest,
    run: {
      ...run,
      playbook: {
        ...run.playbook,
        title: translate(title, language),
        description: description && translate(description, language),
      },
    },
    journal: { ...journal, problem: journal.problem && print(journal.problem) },
    plan: plan && printPlan(plan, name),
    facts: facts && printFacts(facts, language),
    reasons: record.reasons.map(print),
    verdict: print(record.verdict),
    headline: print(headline),
    findings: findings.map((each) => printFinding(each, language)),
    guards: record.guards.map((guard) => printField(guard, "detail", language)),
    assertions: record.assertions.map(({ titleMessage, ...check }) => ({
      ...printField(check, "observed", language),
      ...(check.shortfall && { shortfall: printField(check.shortfall, "what", language) }),
      title: print(checkTitle({ title: check.title, titleMessage })),
    })),
    objectives: record.objectives.map((objective) => printObjective(objective, name, language)),
    steps: record.steps.map((step) => printStep(step, name, language)),
    data: data && printField(data, "problem", language),
    ...(record.ledgers !== undefined && {
      ledgers: record.ledgers.map((check) => printField(check, "problem", language)),
    }),
    residue: record.residue?.map((left) => printField(left, "what", language)) ?? null,
    aborted: aborted && printField(aborted, "reason", language),
    notes: record.notes.map((note) => printField(note, "text", language)),
    notShown: record.notShown.map(print),
    ...(harms && {
      harms: harms.map(({ parts: _parts, ...harm }) => ({ ...harm, summary: print(harm.summary) })),
    }),
    ...added,
    ...(customers && {
      customers: customers.map((view) => ({
        ...view,
        outages: view.outages.map((each) => ({ ...each, summary: print(each.summary) })),
      })),
    }),
  };
}

type StepName = (english: string) => string;

/**
 * Objectives and undos find their step by its name, so names stay English where two would share a
 * translation.
 */
function stepNames({ plan, steps }: RunRecord<Text>, language: Language): StepName {
  const names = new Set([...(plan?.steps ?? []), ...steps].map(({ name }) => name));
  const translated: StepName = (name) => translate(name, language);
  return new Set([...names].map(translated)).size === names.size ? translated : (name) => name;
}

function printPlan(plan: Plan, name: StepName): Plan {
  return {
    ...plan,
    steps: plan.steps.map((step) => ({
      ...step,
      name: name(step.name),
      undoes: step.undoes && name(step.undoes),
    })),
    ...(plan.needs && { needs: plan.needs.map(({ texts: _texts, ...need }) => need) }),
  };
}

function printFacts({ limitTexts, ...facts }: TargetFacts, language: Language): TargetFacts {
  return {
    ...facts,
    constants: Object.fromEntries(
      Object.entries(facts.constants).map(([name, value]) => [
        translate(name, language),
        translate(value, language),
      ]),
    ),
    limits: recordedLimits({ limits: facts.limits, limitTexts }).map((limit) =>
      messageText(limit, language),
    ),
  };
}

function printObjective(
  objective: ObjectiveResult<Text>,
  name: StepName,
  language: Language,
): ObjectiveResult {
  const { fault, margin, remedy: _remedy, parts: _parts, fact: _fact, ...judged } = objective;
  const { spec, promise, measured, because } = judged;
  const source = isExampleSource(spec.source)
    ? say`example value, not an agreed limit`
    : spec.source && storedEnglish(spec.source);
  return {
    ...judged,
    ...(margin && {
      margin: {
        ...margin,
        doses: margin.doses.map((each) => ({
          ...each,
          measured: messageText(each.measured, language),
        })),
      },
    }),
    ...(fault === undefined ? {} : { fault: messageText(fault, language) }),
    spec: {
      ...spec,
      step: spec.step && name(spec.step),
      source: source && messageText(source, language),
    },
    promise: messageText(promise, language),
    measured: messageText(measured, language),
    because: messageText(because, language),
  };
}

function printStep(step: StepResult<Text>, name: StepName, language: Language): StepResult {
  const { effect, undo, problem } = step;
  return {
    ...step,
    name: name(step.name),
    effect: effect && printField(effect, "because", language),
    undo: undo && { ...undo, because: messageText(undo.because, language) },
    acts: step.acts.map((act) => printField(act, "evidence", language)),
    recoveries: step.recoveries.map((recovery) => ({
      ...recovery,
      why: messageText(recovery.why, language),
    })),
    problem: problem && messageText(problem, language),
  };
}

/**
 * Prints a field if it holds a recorded sentence, and drops the forms that were stored beside it.
 */
function printField<T extends object>(
  data: T & FromReason,
  field: keyof T,
  language: Language,
): Omit<T, "message" | "parts"> {
  const { message, parts: _parts, ...kept } = data;
  const english = data[field];
  return typeof english === "string"
    ? { ...kept, [field]: messageText(recordedText(english, message), language) }
    : kept;
}
