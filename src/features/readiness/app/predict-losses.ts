// The input of `check --lose` and `--drain`: a prediction for a live cluster, or for a saved one.
import { basename, resolve } from "node:path";
import type { Io } from "../../../app/io.ts";
import type { Target } from "../../../core/target/target.ts";
import type { Text } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import { sha256 } from "../../../util/digest.ts";
import { predictOptions, readSnapshot } from "../../predictions/app/predict.ts";
import { listGaps } from "../../predictions/assumptions.ts";
import type { Snapshot } from "../../predictions/cluster.ts";
import type { Prediction } from "../../predictions/core/records.ts";
import { predict } from "../../predictions/predict.ts";
import { sortLosses } from "../../predictions/report/order.ts";
import { listScenarios, type Question } from "../../predictions/scenarios.ts";
import type { ReadinessReport } from "../core/records.ts";
import type { JudgeInput } from "../judge.ts";
import { lossRules } from "../loss-rules.ts";

const MAX_NAMES = 3;

export interface Predicted extends Omit<JudgeInput, "accepted"> {
  readonly prediction: Prediction<Text>;
}

export async function predictForTarget(
  io: Io,
  target: Target,
  questions: readonly Question[],
): Promise<Predicted> {
  const { type, name, environment, fingerprint } = target;
  const snapshot = await readSnapshot(io, target);
  return answerQuestions(io, snapshot, questions, { type, name, environment, fingerprint });
}

export async function predictForFiles(
  io: Io,
  files: readonly string[],
  questions: readonly Question[],
): Promise<Predicted> {
  const { readFromFiles } = await import("../../predictions/read/from-file.ts");
  const names = files.map((file) => (file === "-" ? "stdin" : basename(resolve(io.cwd, file))));
  const name = names.length > MAX_NAMES ? `${names[0]},+${names.length - 1}` : names.join(",");
  // A cluster without a profile counts as production too.
  const target = {
    type: "file",
    name,
    environment: "production",
    fingerprint: sha256(names.join(",")),
  } as const;
  return answerQuestions(io, readFromFiles(io.cwd, files), questions, target);
}

async function answerQuestions(
  io: Io,
  snapshot: Snapshot,
  questions: readonly Question[],
  target: Omit<ReadinessReport["target"], "kubernetes">,
): Promise<Predicted> {
  const at = wallNow();
  const { scenarios, gaps } = listScenarios(questions, snapshot.objects.nodes);
  const prediction = await predict(snapshot, scenarios, predictOptions(io), io.interrupted);
  return {
    cluster: {},
    rules: lossRules(
      prediction.losses,
      [...gaps, ...listGaps({ ...snapshot, unread: [] })],
      snapshot.unread,
    ),
    target: { ...target, kubernetes: snapshot.version || null },
    at,
    prediction: { ...prediction, losses: sortLosses(prediction.losses) },
  };
}
