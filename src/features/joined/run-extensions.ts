// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { RunExtension } from "../../cli/run/run-extension.ts";
import { runExtensions as exercises } from "../exercises/adds/run-extensions.ts";
import { runExtensions as gate } from "../gate/adds/run-extensions.ts";
import { runExtensions as livePage } from "../live-page/adds/run-extensions.ts";

export const featureRunExtensions: readonly RunExtension[] = [...exercises, ...gate, ...livePage];
