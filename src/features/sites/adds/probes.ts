import type { ProbeKind } from "../../../core/probe.ts";
import { siteLedger } from "../probes/kinds/site-ledger.ts";

export const probes: readonly ProbeKind[] = [siteLedger];
