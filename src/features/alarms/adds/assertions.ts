import type { Assertion } from "../../../core/assertion.ts";
import { metric } from "../assertions/metric/metric.ts";

export const assertions: readonly Assertion[] = [metric];
