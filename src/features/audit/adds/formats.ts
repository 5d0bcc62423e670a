import type { RunFormat } from "../../../evidence/run-format.ts";
import { renderOscal } from "../report/controls/oscal.ts";

export const formats: readonly RunFormat[] = [
  { name: "oscal", render: (record) => renderOscal([{ record, files: [] }], null) },
];
