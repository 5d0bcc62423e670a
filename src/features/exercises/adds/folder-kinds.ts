import type { FolderKind } from "../../../app/run/folder-kind.ts";
import { isExercise } from "../journal/exercise-journal.ts";

export const folderKinds: readonly FolderKind[] = [
  {
    matches: isExercise,
    verify: async (dir, keys, verifyRun) => {
      const { exerciseRunFolders, verifyExercise } = await import("../evidence/verify.ts");
      return verifyExercise(dir, keys, await Promise.all(exerciseRunFolders(dir).map(verifyRun)));
    },
    render: async (...args) => (await import("../evidence/files.ts")).renderExercise(...args),
    write: async (...args) =>
      (await import("../evidence/files.ts")).writeExercise(...args).record.verdict,
  },
];
