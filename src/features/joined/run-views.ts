// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { RunView } from "../../cli/print/run-view.ts";
import { runViews as applications } from "../applications/adds/run-views.ts";
import { runViews as audit } from "../audit/adds/run-views.ts";
import { runViews as runbooks } from "../runbooks/adds/run-views.ts";

export const featureRunViews: readonly RunView[] = [...applications, ...audit, ...runbooks];
