// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { RunFormat } from "../../evidence/run-format.ts";
import { formats as audit } from "../audit/adds/formats.ts";

export const featureFormats: readonly RunFormat[] = [...audit];
