// Adds the drills `rolling-restart`, `release-change` and `pod-eviction`, for a playbook's steps.

import type { Drill } from "../../../core/drill.ts";
import { podEviction } from "../drills/pod-eviction/index.ts";
import { releaseChange } from "../drills/release-change/index.ts";
import { rollingRestart } from "../drills/rolling-restart/index.ts";

export const drills: readonly Drill[] = [rollingRestart, releaseChange, podEviction];
