// Lets the core's commands read an exercise's saved plan, and verify or regenerate its report
// folder. An exercise runs a suite of playbooks under one plan, with one report.
import type { SuiteReader } from "../../../app/suite-reader.ts";
import { parseSavedExercise } from "../app/saved-exercise.ts";
import { isExercise } from "../journal/exercise-journal.ts";

export const suiteReaders: readonly SuiteReader[] = [
  {
    parsePlan: parseSavedExercise,
    isFolder: isExercise,
    verify: async (dir, keys, verifyRun) => {
      const { exerciseRunFolders, verifyExercise } = await import("../evidence/verify.ts");
      return verifyExercise(dir, keys, await Promise.all(exerciseRunFolders(dir).map(verifyRun)));
    },
    render: async (...args) => (await import("../evidence/files.ts")).renderExercise(...args),
    rerenderStored: async (...args) =>
      (await import("../evidence/files.ts")).rerenderStoredExercise(...args),
    write: async (...args) =>
      (await import("../evidence/files.ts")).writeExercise(...args).record.verdict,
  },
];
