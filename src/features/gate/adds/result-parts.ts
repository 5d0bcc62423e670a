import type { ResultPart } from "../../../api/result-part.ts";
import { prepareComparison } from "../api/gate.ts";

export const resultParts: readonly ResultPart[] = [
  {
    prepareComparison,
  },
];
