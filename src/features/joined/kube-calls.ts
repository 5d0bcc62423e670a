// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { KubeCalls } from "../../operations/kube/calls.ts";
import { kubeCalls as backups } from "../backups/adds/kube-calls.ts";

export const featureKubeCalls: readonly KubeCalls[] = [...backups];
