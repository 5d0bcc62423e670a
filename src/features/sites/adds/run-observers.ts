import type { ObserveRun } from "../../../runner/run/observer.ts";
import { observeSwitch } from "../runner/observe-switch.ts";

export const runObservers: readonly ObserveRun[] = [observeSwitch];
