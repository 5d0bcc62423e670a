import type { RestoreHistory } from "../../readiness/app/restore-history.ts";

export const restoreHistories: readonly RestoreHistory[] = [
  async (...request) => (await import("../app/find-restores.ts")).findRestores(...request),
];
