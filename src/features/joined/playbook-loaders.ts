// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { PlaybookLoader } from "../../app/playbooks/playbook-loader.ts";
import { playbookLoaders as applications } from "../applications/adds/playbook-loaders.ts";
import { playbookLoaders as runbooks } from "../runbooks/adds/playbook-loaders.ts";

export const featurePlaybookLoaders: readonly PlaybookLoader[] = [...applications, ...runbooks];
