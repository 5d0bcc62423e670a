import type { RunJudge } from "../../../measure/judges/run-judge.ts";
import { assessBackups } from "../measure/assess-backups.ts";

export const judges: readonly RunJudge[] = [{ assess: assessBackups }];
