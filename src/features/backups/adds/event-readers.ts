import type { EventReader } from "../../../measure/judges/event-reader.ts";
import { readVerdict } from "../core/verdict.ts";

export const eventReaders: readonly EventReader[] = [
  {
    readEffect: (effect) => {
      const backup = readVerdict(effect.backup);
      return backup === null ? {} : { backup };
    },
  },
];
